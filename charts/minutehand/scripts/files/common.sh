# shellcheck shell=dash
# Runs the programs of this directory.
#
# Reads and leaves nothing else.
. "${0%/*}/../shared/fail.sh"

command -v node >/dev/null ||
  fail 'The image of the class files has no node. Use docker.io/library/node:26-trixie-slim.'

# The cache saves each further program the parsing of the types.
run_node() { # PROGRAM [ARGUMENT...]
  NODE_COMPILE_CACHE=$PWD/compiled LC_ALL=C node --no-warnings --max-old-space-size-percentage=70 "$@"
}
