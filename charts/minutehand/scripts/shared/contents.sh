# shellcheck shell=dash
# Collects what a Backup holds and what it leaves out. The upload turns the lines of CONTENTS into its record.
#
# Reads: CONTENTS, the path of that file
# Leaves: a line in it for each call of `record`
export CONTENTS="${CONTENTS:-$PWD/contents}"

# The kind is a field of the record, such as databases, missing or identity. The other arguments are the text.
record() {
  local kind="$1"
  shift
  printf '%s %s\n' "$kind" "$(printf %s "$*" | tr '\n' ' ')" >>"$CONTENTS"
}
