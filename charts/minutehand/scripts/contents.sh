#!/bin/sh
# Collects what a Backup holds and what it leaves out. The upload turns the lines of CONTENTS into its record.
export CONTENTS="${CONTENTS:-$PWD/contents}"

# KIND is databases, excluded, missing, stale, uncertain, unchecked or lagSeconds.
record() { printf '%s %s\n' "$1" "$(printf %s "$2" | tr '\n' ' ')" >>"$CONTENTS"; } # KIND TEXT
