#!/usr/bin/env bash
# Builds the Dockerfile with buildah on two stand-in base images, and leaves the container "tick" in DIRECTORY/store.
# Usage, in the project's root: build.sh DIRECTORY TOOLS NODE
set -euo pipefail
umask 022
directory=$1 debian=$2/trixie node=$3
b() { buildah --root "$directory/store" --runroot "$directory/run" --storage-driver vfs "$@"; }
base_of() { awk -v stage="$1" '$1 == "FROM" && $NF == stage { print $(NF - 2) }' Dockerfile; }
start() { root=$(b mount "$(b from --name base scratch)"); }
commit() { # STAGE CONFIG...
  b config --env PATH=/usr/local/bin:/usr/bin:/bin "${@:2}" base
  b commit --quiet --rm base "$(base_of "$1")"
}

if [ ! -f "$debian.done" ] || ! compgen -G "$debian/var/lib/dpkg/info/libatomic1:*" >/dev/null; then
  rm -rf --one-file-system "$debian"
  mkdir -p "$debian"
  unshare --mount debootstrap --variant=minbase --include=libatomic1 trixie "$debian"
  rm -rf "$debian"/var/{cache,lib}/apt "$debian"/usr/share/{doc,locale,man}
  touch "$debian.done"
fi

# For distroless: Node, its libraries and a user, but no shell.
start
mkdir -p "$root"/{etc,home,nodejs/bin,usr/lib,usr/lib64}
ln -s usr/lib usr/lib64 "$root"
grep -hE '^/usr/lib(64)?/' "$debian"/var/lib/dpkg/info/{libc6,libstdc++6,libgcc-s1,libatomic1}:*.list | cut -c2- |
  tar c -C "$debian" --no-recursion -T - | tar x -C "$root"
cp "$node" "$root/nodejs/bin/node"
install -d -m1777 "$root/tmp"
install -d -m700 -o65532 -g65532 "$root/home/nonroot"
echo nonroot:x:65532:65532::/home/nonroot:/sbin/nologin >"$root/etc/passwd"
echo nonroot:x:65532: >"$root/etc/group"
commit cache --user 65532 --workingdir /home/nonroot

# For Node's image: Debian with this machine's npm and certificates.
start
cp -a "$debian/." "$root"
cp "$node" "$root/usr/local/bin/node"
cp -aL "$(dirname "$(realpath "$(command -v npm)")")/.." "$root/usr/local/lib/npm"
ln -s ../lib/npm/bin/npm-cli.js "$root/usr/local/bin/npm"
cp /etc/ssl/certs/ca-certificates.crt "$root/usr/local/ca.crt"
commit build --env NODE_EXTRA_CA_CERTS=/usr/local/ca.crt

b build --pull-never --isolation chroot --tag localhost/minutehand:test .
b from --pull-never --name tick localhost/minutehand:test
