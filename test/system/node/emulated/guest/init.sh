#!/bin/sh
# The guest's first process. If it ends, the kernel panics and qemu exits.
set -eu
# Less garbage collection saves emulated CPU time.
export PATH=/usr/sbin:/usr/bin GOGC=400
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t cgroup2 cgroup2 /sys/fs/cgroup
mount -t tmpfs tmpfs /run
mountpoint -q /dev || mount -t devtmpfs devtmpfs /dev
mkdir -p /dev/pts
mount -t devpts devpts /dev/pts
mount --make-rshared /

# Each context switch empties the emulator's caches, so make them rare.
mount -t debugfs debugfs /sys/kernel/debug
echo 50000000 >/sys/kernel/debug/sched/base_slice_ns
echo NO_WAKEUP_PREEMPTION >/sys/kernel/debug/sched/features
echo 5000000 >/proc/$$/timerslack_ns

modprobe -a virtio_pci virtio_net overlay veth iptable_nat xt_MASQUERADE
busybox hostname localhost
busybox ip link set lo up
busybox ip link set eth0 up
busybox ip address add 10.96.0.15/24 dev eth0
echo 1 >/proc/sys/net/ipv4/ip_forward
iptables -t nat -A POSTROUTING -s 10.244.0.0/24 -o eth0 -j MASQUERADE

containerd --log-level warn &
until [ -S /run/containerd/containerd.sock ]; do sleep 1; done
ctr --namespace k8s.io images import /images/images.tar
for marker in /var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots/*/fs/.tree-*; do
  mv "/images/${marker##*/.tree-}"/* "${marker%/*}"
done

kubelet --config /etc/kubernetes/kubelet.json --kubeconfig /etc/kubernetes/kubeconfig \
  --node-ip 10.96.0.15 --housekeeping-interval 60s
