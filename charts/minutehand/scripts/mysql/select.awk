# Passes a dump's header and its selected databases to the program that follows, or prints them if as_written is set.
#
# Reads: the lines and variables from lines.awk, and DATABASE, which is empty or * for all
# Leaves: ./has-system

!in_program && /^-- Current Database: `/ {
  # The empty string makes awk compare names such as 1 and 01 as text.
  wanted = ENVIRON["DATABASE"] ""
  skip = (wanted != "" && wanted != "*" && wanted != db)
  # The system database is loaded on its own, as it is written.
  if (db == "mysql" && !skip && !as_written) {
    skip = 1
    print "" >"has-system"
  }
}

skip { next }
as_written { print; next }
