# shellcheck shell=bash
# Loads the files that dump.sh and test.sh need to run a script once for each database.
#
# Reads nothing.
# Leaves only their definitions.
. "${0%/*}/../shared/connection.sh"
. "${0%/*}/../shared/contents.sh"
. "${0%/*}/../shared/accounts.sh"
. "${0%/*}/../postgres/step.sh"
. "${0%/*}/../postgres/cause.sh"
. "${0%/*}/../postgres/session.sh"
. "${0%/*}/../postgres/login.sh"
. "${0%/*}/../postgres/child.sh"
. "${0%/*}/../postgres/selection.sh"
. "${0%/*}/../postgres/matches.sh"
. "${0%/*}/../postgres/tar.sh"
. "${0%/*}/../postgres/pack.sh"
. "${0%/*}/../postgres/unpack.sh"
