# shellcheck shell=bash
# Explains a failure that no script has explained itself, from the errors of PostgreSQL's programs.
#
# Reads step, $tmp/errors, $tmp/loading, PGUSER, LOGIN_ADVICE and the header of ./dump. Leaves nothing.

# A class with a fixed version, such as postgres-17, ignores the annotation.
version_advice() { # VERSION
  echo "Set the Plan's annotation minutehand.dev/parameter.serverVersion to \"$1\"," \
    "with a class that follows the server's version, such as postgres"
}

image_advice() { # VERSION
  local version=$1
  # A Backup whose Plan is gone does not follow the Plan or its class, so only a backup can rely on those.
  if [ "$step" = dump ]; then
    version_advice "$version"
  else
    echo "Set the BackupClass parameter image to postgres:$version, and pass --parameter image=postgres:$version"
  fi
}

# Extensions such as PostGIS add schemas that the database's owner cannot read.
privilege_advice() { # ERROR
  local error=$1 user=${PGUSER:-USER}
  printf 'Grant that privilege, or use another PGUSER'
  if [ -s "$tmp/roles.withheld" ]; then
    printf ". If a new role lacks it, first create that role with the privileges in the pod's log"
  elif [[ $step = dump && $error =~ denied\ for\ (schema|table|sequence) ]]; then
    printf '. GRANT pg_read_all_data TO "%s" lets it read all tables of the server' "${user//\"/\"\"}"
  fi
}

# The server has rejected an object of the dump, such as a unique index over duplicate rows.
bad_object_advice() {
  if [ "$step" = restore ]; then
    echo 'To load everything else, see "Rescue the rows" in docs/backups/postgresql.md'
  else
    echo 'Repair that object in the source database, and take a new backup'
  fi
}

# Later errors are usually consequences of the first.
first_error() {
  local error level='(ERROR|FATAL|PANIC|error):'
  error=$(grep -aEm1 "$level" "$tmp/errors" || tail -n1 "$tmp/errors")
  if grep -aq 'failed: SSL error' "$tmp/errors"; then printf 'The TLS handshake failed: '; fi
  sed -E "s/^.*$level +//" <<<"$error"
}

# Prints the first error and its usual fix. The first pattern that matches wins.
# shellcheck disable=SC2120 # Only a real restore knows its space.
cause() { # [SPACE that the restore needs]
  local space=${1:-} error version fix='See the log of the pod'
  error=$(first_error)
  case $error in
    *'No space left'*)
      fix="A disk is full${space:+, and the restore needs $space on the server}. Free some space or enlarge the volume"
      ;;
    *'connection to server was lost'* | *'closed the connection unexpectedly'* | *'EOF detected'* | \
      *'no connection to the server'*)
      error='The connection to the server was lost'
      fix="Check the server's log"
      if [ -n "$space" ]; then fix="A full disk is a likely cause: the restore needs $space. $fix and volume"; fi
      ;;
    *'depend on it'*)
      error+=$(sed -n '/^DETAIL: .* depends on /{s/^DETAIL: */: /p;q}' "$tmp/errors")
      fix='Drop that object, or restore as a superuser with --parameter restoreMode=exact'
      ;;
    *'lock timeout'* | *'statement timeout'* | *deadlock*)
      fix='End the transaction that holds the lock, or raise LOCK_TIMEOUT_SECONDS'
      ;;
    *'read-only transaction'*) fix='Use a Service that selects only the primary' ;;
    *'being accessed'*) fix='End its sessions and prepared transactions' ;;
    'permission denied to create extension '*)
      fix="Run CREATE EXTENSION ${error##* } CASCADE in this database as a superuser, and restore again"
      ;;
    *'permission denied'* | *'must be '* | *'must have '*) fix=$(privilege_advice "$error") ;;
    *'version mismatch'*)
      error+=$(sed -n 's/.*server version: /: the server is /p' "$tmp/errors")
      version=$(sed -nE 's/.*server version: ([0-9]+).*/\1/p' "$tmp/errors")
      fix=$(image_advice "$version")
      ;;
    *'unsupported version'*)
      # pg_restore cannot read this dump, but its header has the versions of the server and of pg_dump as text.
      version=$(head -c 400 dump | tr -c ' -~' '\n' | sed -nE 's/^([0-9]{2})(\.[0-9]|beta|rc).*/\1/p' | tail -n1)
      fix=$(image_advice "$version")
      ;;
    'memory required is '*)
      fix="Set the Plan's annotation minutehand.dev/parameter.indexMemoryMB to more than that, for tests and restores"
      fix+='. For one run, pass --parameter indexMemoryMB=NUMBER'
      ;;
    *'out of shared memory'*) fix='Raise max_locks_per_transaction' ;;
    'invalid '*'locale name'*)
      fix='Use a server and an image that have it'
      if [ "$step" = restore ]; then fix+=", or keep the target's locale with --parameter restoreMode=merge"; fi
      ;;
    *'is not available'* | *locale* | *collation*) fix='Use a server and an image that have it' ;;
    *'input file'* | *uncompress*) fix='The dump is damaged: use another Backup' ;;
    'The TLS handshake'* | *'does not support SSL'*)
      fix='With ca.crt in the Secret, the server needs TLS with a certificate from that CA. Correct one of them'
      ;;
    *authentication* | *'no password'* | *'not permitted to log in'*) fix=${LOGIN_ADVICE:-Check the Secret} ;;
    'database '*' does not exist' | *'connection to server'*) fix='Check the server and the Secret' ;;
    *) if [ -e "$tmp/loading" ] && grep -aq ERROR: "$tmp/errors"; then fix=$(bad_object_advice); fi ;;
  esac
  echo "${error:0:330}. ${fix%.}."
}
