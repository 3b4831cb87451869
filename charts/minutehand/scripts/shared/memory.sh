# shellcheck shell=dash
# Measures the memory of the step's own container.
#
# Reads: the kernel's files
# Leaves: nothing

# Prints the bytes that this container can get: its limit in either version of cgroups, or the node's free memory.
pod_memory() {
  {
    grep -hs '^[0-9]' /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes || true
    awk '/^MemAvailable:/ { printf "%.0f\n", $2 * 1024 }' /proc/meminfo
  } | sort -n | head -n 1
}
