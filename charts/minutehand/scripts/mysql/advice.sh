# shellcheck shell=bash
# Tells the user what to do about a restore that has failed or was killed.
#
# Reads: ./error and databases
# Leaves: nothing

AS_ROOT='Use root, through the parameters secret, user and passwordKey.'

how_to_recover() {
  local where=''
  if [ ${#databases[@]} -gt 1 ]; then where=' in each database'; fi
  echo "The old data is kept on the server. Run the restore again, or put it back$where with:" \
    "$(put_back_command "${databases[0]}")"
}

# Prints the fix for the server's error, or else the given one.
advice() {
  local otherwise=${1:-}
  case $(cause) in
    'ERROR 141'[89]*) echo 'Set log_bin_trust_function_creators=1 on the server.' ;;
    'ERROR 1118'*) echo 'Set innodb_strict_mode=0 on the server and its replicas.' ;;
    # Access is denied.
    'ERROR 1044'* | 'ERROR 114'[23]* | 'ERROR 1227'* | 'ERROR 1370'*) echo "$AS_ROOT" ;;
    'ERROR 1205'*) echo 'Another session holds a lock. Stop the application, or end its open transactions.' ;;
    # A row or a table exists already.
    'ERROR 1062'* | 'ERROR 1050'*) echo 'Stop the application during the restore.' ;;
    'ERROR 1114'* | 'ERROR 1021'*) echo 'Enlarge the volume.' ;;
    *) echo "$otherwise" ;;
  esac
}

# Fails with the problem, the server's error and its fix.
explain() {
  local problem=$1 otherwise=${2:-}
  fail "$problem: $(cause). $(advice "$otherwise")"
}
