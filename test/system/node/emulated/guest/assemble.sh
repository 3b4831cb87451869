#!/bin/sh
# Makes the guest's root directory, with the files of the stand-in images in /images.
# Usage: assemble.sh DEBIAN_ROOT CONDA_BIN ROOT NODE
set -eu
umask 022
here=${0%/*} debian=$1 bin=$2 root=$3 node=$4
cp -a "$debian" "$root"
cd "$root"
rm -rf boot usr/bin/etcd usr/share/doc usr/share/locale usr/share/man usr/lib/postgresql/*/lib/bitcode \
  usr/lib/postgresql/*/lib/llvmjit* usr/lib/*/libLLVM* usr/lib/*/libz3*

# No package script has run, so this does their work.
printf '%s\n' root:x:0:0::/root:/bin/sh postgres:x:999:999::/var/lib/postgresql:/bin/sh >etc/passwd
printf '%s\n' root:x:0: postgres:x:999: >etc/group
echo '127.0.0.1 localhost' >etc/hosts
echo 0123456789abcdef0123456789abcdef >etc/machine-id
: >etc/resolv.conf
ln -s mawk usr/bin/awk
ln -s xtables-legacy-multi usr/sbin/iptables
chroot . ldconfig
chroot . depmod "$(ls usr/lib/modules)"

mkdir -p images/debian images/busybox/bin images/busybox/etc
cp -al bin sbin lib lib64 etc usr images/debian
cp "$node" images/debian/usr/bin/node
mkdir -m 1777 images/debian/tmp images/busybox/tmp
cp usr/bin/busybox images/busybox/bin
chroot images/busybox /bin/busybox --install -s /bin
cp -a images/busybox images/rclone
cp "$bin/rclone" images/rclone/bin
install -D lib64/ld-linux-x86-64.so.2 images/rclone/lib64/ld-linux-x86-64.so.2
# As in the official image, the strategies' user 999 has no entry.
printf '%s\n' root:x:0:0::/root:/bin/sh rclone:x:1009:1009::/home/rclone:/bin/sh >images/rclone/etc/passwd

mkdir -p etc/kubernetes etc/containerd etc/cni/net.d
cp "$bin/kubelet" usr/bin
cp "$here/containerd.toml" etc/containerd/config.toml
cp "$here/pods.conflist" etc/cni/net.d
install -m 755 "$here/init.sh" init
