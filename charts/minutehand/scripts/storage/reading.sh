# Reads files of the current artifact's directory. It changes nothing in the storage.
# A start of rclone costs more than a small file does. Such files are therefore fetched together, or read directly from
# a volume. If that fails, rclone reads the file by itself, so the error is always rclone's, and is in ./rclone.log.
#
# Reads: directory and ./listing (artifact.sh)
# Leaves ./fetched (prefetch) and ./checksums (read_checksums).
# shellcheck shell=dash

SMALL_BYTES=4000000
# The encryption header and the first block, which is authenticated by itself.
FIRST_BLOCK_BYTES=65584
fetched_directory=

is_small() { [ -f "$1" ] && [ "$(stat -Lc %s "$1")" -lt $SMALL_BYTES ]; } # FILE

# Runs rclone on the files that standard input names. It lists nothing, and takes one file at a time, because a file
# server may allow few connections.
rclone_on_named() { rclone "$@" --files-from-raw - --no-traverse --checkers 1 --transfers 1; } # RCLONE_ARGUMENT...

# Copies those of the files that are listed and small, for read_directly. An argument can have a name on each line.
prefetch() { # NAME...
  if on_volume; then return 0; fi
  fetched_directory=
  printf '%s\n' "$@" >wanted
  awk -F / -v small=$SMALL_BYTES 'NR == FNR { wanted[$0]; next } $3 in wanted && $2 < small { print $3 }' \
    wanted listing >present
  [ "$(wc -l <present)" -gt 1 ] || return 0
  rm -rf fetched
  if rclone_on_named copy --retries 1 "$directory" fetched <present 2>/dev/null; then fetched_directory=$directory; fi
}

# Fails if it takes rclone to read the file.
read_directly() { # NAME FILE
  if [ "$fetched_directory" = "$directory" ]; then
    cat "fetched/$1" >"$2" 2>/dev/null
  else
    on_volume && is_small "$directory$1" && cat "$directory$1" >"$2" 2>/dev/null
  fi
}

read_file() { read_directly "$1" "$2" || rclone cat "$directory$1" >"$2" 2>rclone.log; } # NAME FILE

read_first_block() { # NAME FILE
  local path="$directory$1"
  if on_volume && [ -f "$path" ] && head -c $FIRST_BLOCK_BYTES "$path" >"$2" 2>/dev/null; then return 0; fi
  rclone cat --count $FIRST_BLOCK_BYTES "$path" >"$2" 2>rclone.log
}

sum_directly() ( # NAME...
  on_volume && cd "$directory" || exit
  for file; do is_small "$file" || exit; done
  sha256sum -- "$@"
)

# Reads the files in full from the storage, for stored_checksum. The Secret's settings must not change the output.
read_checksums() { # NAME...
  if sum_directly "$@" >checksums 2>rclone.log; then return 0; fi
  printf '%s\n' "$@" |
    rclone_on_named hashsum sha256 --download --base64=false --checkfile= --output-file= "$directory" \
      >checksums 2>rclone.log || true
}

# Prints "sha256:HEX", or fails if the file was not read.
stored_checksum() { # NAME
  local sum file
  while read -r sum file; do
    if [ "$file" = "$1" ]; then
      echo "sha256:$sum"
      return 0
    fi
  done <checksums
  return 1
}
