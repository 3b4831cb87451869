# shellcheck shell=dash
# Carries password hashes from a dump to a restore, and prints the statements that a restore leaves to the user.
# A hash belongs only in the file PASSWORDS. The upload stores that file only if it encrypts, and the download returns
# it only to the Backup's own application (storage/passwords.sh).
#
# Reads: PASSWORDS, HAS_OTHER_SECRET (not empty if the RestoreJob names another Secret than the Plan), and SERVICE and
#   PODS as in connection.sh
# Leaves: lines in PASSWORDS
. "${0%/*}/../shared/hosts.sh"
export PASSWORDS="${PASSWORDS:-$PWD/passwords}"

# Adds the lines of its input, whose form is the engine's choice. IDENTITY is one word that identifies the server's data
# directory. Without it, no restore could tell the servers apart, so nothing is kept.
keep_passwords() ( # IDENTITY
  umask 027
  IDENTITY=$1 awk 'NF && ENVIRON["IDENTITY"] != "" { print ENVIRON["IDENTITY"], $0 }' >>"$PASSWORDS"
)

# Prints the kept lines, or nothing if this restore must not use them. If the server that the Backup came from lacks an
# account, someone has dropped it on purpose.
usable_passwords() { # IDENTITY HOST of the target
  if [ -z "$1" ] || [ ! -f "$PASSWORDS" ]; then return 0; fi
  if [ -n "${HAS_OTHER_SECRET:-}" ] && ! is_named_among "$2" "${SERVICE:-} ${PODS:-}"; then return 0; fi
  IDENTITY=$1 awk '$1 "" != ENVIRON["IDENTITY"] "" { print substr($0, length($1) + 2) }' "$PASSWORDS"
}

# Joins as many whole statements of its input, one on each line, as fit into LENGTH bytes. The caller prints all of them
# to the pod's log.
fit_statements() { # LENGTH
  LC_ALL=C awk -v room="$(($1 - 35))" '
    !omitted && length(text $0) < room { text = text (NR > 1 ? " " : "") $0; next }
    { omitted++ }
    END {
      if (omitted) text = text == "" ? "see the log of the pod." : text " (" omitted " more in the log of the pod)"
      print text
    }'
}
