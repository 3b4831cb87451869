#!/bin/sh
# Replaces rclone in tests of a database, where a backup and a restore would start it about 20 times.
# It copies, lists and reads existing local files. Every other call goes to the real program.
set -eu

print_listing() { # DIRECTORY
  for file in "$1"*; do
    if [ -f "$file" ]; then echo "$(stat -c %Y000000000/%s "$file")/${file##*/}"; fi
  done
}

for last; do :; done
case $* in
  'hashsum sha256 -') exec sha256sum ;;
  "mkdir /"*) exec mkdir -p "$2" ;;
  "cat /"*) if [ -f "$2" ]; then exec cat "$2"; fi ;;
  "copyto --no-check-dest ${3:-} /"*) exec cp "$3" "$4" ;;
  "copyto /"*" stored/"*) if [ -f "$2" ]; then mkdir -p stored && exec cp "$2" "$3"; fi ;;
  "lsf --files-only --format tsp "*" /"*/) if [ -d "$last" ]; then print_listing "$last" && exit; fi ;;
esac
exec real-rclone "$@"
