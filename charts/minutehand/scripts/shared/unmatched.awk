# The program of unmatched.sh. Its first file has the names, and its second the entries.

# Case, quotes and a table's schema do not count.
function plain(name) {
  gsub(/["\047`]/, "", name)
  if (noun == "table") sub(/.*\./, "", name)
  return tolower(name)
}

function letters(name) {
  gsub(/[0-9]/, "", name)
  return name
}

# Whether one character is added, missing or wrong, or two are swapped. Names such as pr_12 and pr_13 are a series.
function is_typo(a, b,    i) {
  if ((length(a) < 4 && length(b) < 4) || letters(a) == letters(b)) return 0
  for (i = 1; substr(a, i, 1) == substr(b, i, 1);) i++
  return substr(a, i + 1) == substr(b, i + 1) || substr(a, i) == substr(b, i + 1) || substr(a, i + 1) == substr(b, i) ||
    (substr(a, i, 2) == substr(b, i + 1, 1) substr(b, i, 1) && substr(a, i + 2) == substr(b, i + 2))
}

# An entry can also be a list with the wrong separator, or in brackets.
function similar_name(entry,    words, count, i, key) {
  count = split(entry, words, /[][ \t;:|]+/)
  words[0] = entry
  for (i = 0; i <= count; i++) if (plain(words[i]) in names) return names[plain(words[i])]
  for (i = 0; i <= count; i++) for (key in names) if (is_typo(plain(words[i]), key)) return names[key]
  return ""
}

FILENAME != "-" { if ($0 != "") names[plain($0)] = $0; next }
$0 == "" || /\*/ { next }
(name = similar_name($0)) == "" { others = others (others == "" ? "" : ", ") $0; next }
{
  print "warning: The entry " $0 " in " parameter " matches no " noun ", so the Backup has " name "." \
    " To leave that out, write it in this way, with commas between the entries. Otherwise remove the entry."
}
END { if (others != "") print "note: These entries in " parameter " match no " noun ": " others "." }
