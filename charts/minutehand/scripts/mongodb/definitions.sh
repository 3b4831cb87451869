# shellcheck shell=bash
# Reads the definitions of the collections, with which an archive of mongodump starts.
#
# Reads: an uncompressed archive on standard input
# Leaves: nothing

# The definitions are BSON documents after a magic number. bsondump fails at the marker that follows them.
print_prelude() { { tail -c +5 | bsondump --quiet || true; } 2>/dev/null; }

# Prints a line for each collection that is no view or time series: DATABASE.COLLECTION, a tab, and its options, indexes
# and UUID as JSON. Both fields are escaped for printf's %b.
print_definitions() {
  print_prelude | sed -nE '
    /"type":"(view|timeseries)"[}]$/d
    s/^[{]"db":"([^"]*)","collection":"(.*)","metadata":"(.+)","size":.*/\1.\2\t\3/
    T
    s/\\"/"/g
    p'
}

# gzip fails when its reader stops early.
unzip_start() { { gzip -d <"$1" || true; } 2>/dev/null; } # ARCHIVE

print_stored_definitions() { unzip_start "$1" | print_definitions; } # ARCHIVE
