# shellcheck shell=bash
# Reads the archive of a replica set, which ends with the oplog: the writes that happened during the dump.
#
# Reads: INTERNAL from tools.sh
# Leaves: nothing

read_oplog() { # databases|select|drop ARCHIVE DATABASE, or * for all
  LC_ALL=C perl "${0%/*}/../mongodb/oplog.pl" "$1" "$2" "$INTERNAL" "$3"
}

# Unlike the archive's definitions, this counts a database that was created or dropped during the dump.
databases_after_oplog() { read_oplog databases "$1" '*' | sort -u; } # ARCHIVE
