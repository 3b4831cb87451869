# Creates the namespace's directory on a backup volume. Classes can run as different users, and all write there.
#
# Reads: VOLUME, and directory from artifact.sh
# Leaves the directory, writable for everyone who may write to the volume's root, or could through an fsGroup.
# shellcheck shell=dash

make_directory() {
  local mode
  mkdir -p "$directory" 2>/dev/null || run_rclone write mkdir "$directory"
  mode=$(stat -Lc %A "$VOLUME")
  # Only the directory's owner can change it, and some file systems have no modes. The upload reports a denial.
  case $mode in ?????w*) chmod g+w "$directory" 2>/dev/null || true ;; esac
  # The kubelet has given a root with setgid to some pod's fsGroup. A pod without one, or with another, must write too.
  case $mode in ????????w* | ?????ws*) chmod go+w "$directory" 2>/dev/null || true ;; esac
}
