# Describes what else is in an artifact's directory: the Plan's other artifacts, and records of another cluster.
# Each "print" function prints JSON fields, each after a comma. A record that cannot be read is left out.
#
# Reads: the current artifact and ./listing (artifact.sh)
# Leaves nothing but scratch files, and changes nothing in the storage.
# shellcheck shell=dash

MAX_SURVEYED_RECORDS=20

# Prints a string of a record, unless it has a character that no name or time has.
plain_field() { # NAME JSON
  printf '%s\n' "$2" | sed -n 's/.*"'"$1"'":"\([A-Za-z0-9_.:-]\{1,63\}\)".*/\1/p'
}

plan_in() { plain_field 'planRef":{"name' "$1"; } # JSON

# Prints digits that compare like the time.
time_in() { plain_field takenAt "$1" | tr -dc 0-9 | cut -c 1-14; } # JSON

# Prints a pattern for the start of a Plan's file names.
run_pattern() { # PLAN
  printf '^%s-([0-9]{8}|[0-9]{10}-(manual|undo))\\.' "$(printf %s "$1" | sed 's/\./\\./g')"
}

# Prints the other complete artifacts, oldest first. An artifact of 0.2.0 has no uid, and ends with its checksum file.
complete_artifacts() {
  sort -n listing | OWN=$name awk -F / '
    { files[NR] = $3; listed[$3] }
    END {
      for (i = 1; i <= NR; i++) {
        file = files[i]
        last = file (file ~ /-([0-9]+|manual)\.[a-z]+$/ ? ".sha256" : ".json")
        if (file != ENVIRON["OWN"] && last in listed) print file
      }
    }'
}

print_stored() { # PLAN
  complete_artifacts | grep -E "$(run_pattern "$1")([0-9a-f]{8}\\.)?${name##*.}\$" |
    awk 'NR == 1 { oldest = $0 } END { printf ",\"stored\":{\"count\":%d,\"oldest\":\"%s\"}", NR, oldest }'
}

# Prints the names of the records that were stored no earlier than this one, newest first.
records_since() { # FILE
  FILE=$1 awk -F / '
    NR == FNR { if ($3 == ENVIRON["FILE"]) since = $1; next }
    since && $1 >= since && $2 < 65536 && $3 ~ /\.json$/ && $3 != ENVIRON["FILE"]' listing listing |
    sort -rn | cut -d / -f 3
}

# Prints "TIME WRITER TAKEN_AT NAME" for each record on standard input that another cluster has taken since our own.
foreign_records() { # WRITER OWN_RECORD
  local own="$1" since plan text writer taken
  since=$(time_in "$2")
  plan=$(plan_in "$2")
  grep -vF "\"writer\":\"$own\"" | while read -r text; do
    # A copied bucket has new file times, so the record's own time decides.
    taken=$(time_in "$text")
    [ "${taken:-0}" -ge "${since:-1}" ] || continue
    writer=$(plain_field writer "$text")
    # Another Plan's long backup can have started in this cluster before an upgrade.
    [ -n "$writer" ] || [ "$(plan_in "$text")" = "$plan" ] || continue
    echo "$taken ${writer:-none} $(plain_field takenAt "$text") $(plain_field writerName "$text")"
  done
}

# Reports the newest record that another cluster has stored after this cluster's artifact at URI.
print_other_writer() { # WRITER URI
  local writer="$1" file="${2##*/}.json" own pattern
  [ -n "$writer" ] || return 0
  records_since "$file" >later
  [ -s later ] || return 0
  read_file "$file" own-record || return 0
  own=$(cat own-record)
  [ "$(plain_field writer "$own")" = "$writer" ] || return 0
  pattern=$(run_pattern "$(plan_in "$own")")
  { grep -E "$pattern" later || true; grep -vE "$pattern" later || true; } |
    sed -n "1,${MAX_SURVEYED_RECORDS}p" >surveyed
  rclone cat --files-from-raw surveyed --no-traverse "$directory" 2>/dev/null |
    foreign_records "$writer" "$own" | sort -rn |
    awk 'NR == 1 { printf ",\"otherWriter\":{\"id\":\"%s\",\"at\":\"%s\",\"name\":\"%s\"}", $2, $3, $4 }'
}

# A program that names no writer does not read these fields either.
print_survey() { # RECORD PREVIOUS_URI
  local writer plan
  writer=$(plain_field writer "$1")
  plan=$(plan_in "$1")
  [ -n "$writer" ] || return 0
  printf ',"writer":{"id":"%s","name":"%s"}' "$writer" "$(plain_field writerName "$1")"
  [ -n "$plan" ] || return 0
  print_stored "$plan"
  print_other_writer "$writer" "$2"
}
