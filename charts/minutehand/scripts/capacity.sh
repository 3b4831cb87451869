#!/bin/sh
# The size of the server's volumes. A stated size wins over free space that is measured, and that over a declared size.
export UNKNOWN_CAPACITY="The capacity of the server is unknown, so its free space is not checked. To have it checked, pass --parameter capacity with the size of its volumes."

# Sets stated_capacity, which is the user's, and the application's declared_capacity and declared_log_capacity.
# Each is in bytes, or empty.
read_capacity() {
  set -- "${REQUESTED_CAPACITY:-${CAPACITY:-${PLAN_CAPACITY:-}}}"
  stated_capacity=$([ -z "$1" ] || printf '%s\n' "$1" | awk '
    NR > 1 || !/^[0-9]+(\.[0-9]+)?([kKMGTP]i?)?B?$/ { exit 1 }
    { bytes = $0 + 0
      if (match(toupper($0), /[KMGTP]/))
        for (power = index("KMGTP", toupper(substr($0, RSTART, 1))); power > 0; power--) bytes *= index($0, "i") ? 1024 : 1000
      printf "%.0f\n", bytes }') ||
    fail "The capacity \"$1\" is not a size. Give the size of the server's volumes, such as 20Gi."
  export stated_capacity declared_capacity="${DECLARED_CAPACITY:-}" declared_log_capacity="${DECLARED_LOG_CAPACITY:-}"
}
