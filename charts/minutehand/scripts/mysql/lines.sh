# shellcheck shell=bash
# Runs awk on the lines of a dump.
#
# Reads and leaves nothing else.

# Runs awk with lines.awk and these further options on the gzipped dump on standard input.
each_line() {
  # The time that mawk takes to read a line grows with the square of its length. It therefore gets each line in pieces,
  # followed by an empty line.
  gzip -d | sed G | fold -b -w 262144 | awk -f "${0%/*}/../mysql/lines.awk" "$@"
}
