# shellcheck shell=bash disable=SC2154
# Lets a restore test pass although its image lacks an extension, such as one that an operator adds for monitoring.
# Reads ./dump, and takes entries off the list $tmp/all. A real restore always loads everything.

# Prints the entries that need one of the extensions in the file $1, including those extensions.
# A member of an extension has no entry, so its grants and rows depend on an unknown one.
dependents() { # FILE
  pg_restore -lv dump | awk '
    FILENAME == ARGV[1] { absent[$0]; next }
    /^[0-9]+; / { id = $1 + 0; entry[id] = $0; if ($4 == "EXTENSION" && $6 in absent) needs[id] }
    /^;\tdepends on:/ { parents[id] = $0; sub(/^[^:]*:/, "", parents[id]) }
    END {
      do {
        grew = 0
        for (id in parents) {
          if (id in needs || entry[id] ~ / - SCHEMA public /) continue
          is_attached = entry[id] ~ /^[0-9]+; [0-9]+ [0-9]+ (ACL|TABLE DATA|SEQUENCE SET) /
          for (i = split(parents[id], list, " "); i > 0; i--)
            if (list[i] in needs || (is_attached && !(list[i] in entry))) { needs[id]; grew = 1 }
        }
      } while (grew)
      for (id in needs) print entry[id]
    }' "$1" -
}

skip_absent_extensions() {
  local names
  sql postgres <<<'SELECT name FROM pg_available_extensions' >"$tmp/available"
  entries EXTENSION <"$tmp/all" | cut -d' ' -f6 | except "$tmp/available" >"$tmp/absent"
  [ -s "$tmp/absent" ] || return 0
  dependents "$tmp/absent" | sed -E 's/^([0-9]+; 0 [0-9]+) TABLE DATA /\1 ROWS /' >"$tmp/dependents"
  # If a table or a part of one needs the extension, the test must fail.
  entries 'TABLE|MATERIALIZED VIEW|DEFAULT|INDEX|(CHECK |FK )?CONSTRAINT|TRIGGER' <"$tmp/dependents" |
    without 'DEFAULT ACL' >"$tmp/data-dependents"
  [ ! -s "$tmp/data-dependents" ] || return 0
  except "$tmp/dependents" <"$tmp/all" >"$tmp/list"
  mv "$tmp/list" "$tmp/all"
  names=$(enumerate <"$tmp/absent")
  warn "The test skipped the extensions $names, which its image lacks, and what needs them. No table does."
}
