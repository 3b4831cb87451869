# Finds the tables whose secondary keys can be built after their rows. It runs before index.awk, whose totals it reads.
#
# Reads: the lines and variables from lines.awk, `text` and `overhead` from index.awk, and `mark` for each ALTER
# Leaves: five lines in ./keys for each such table: its estimated bytes, the number of the dump's line with its first
# rows and of the line after its last, and the statements for these two places

BEGIN {
  NAME = "`([^`]|``)+`"
  printf "" >"keys"
}

# The statement runs between two marks, so that keys.sh can tell what has failed, and compare the definitions.
function marked(step, statements) { return "SELECT '#keys " step "'; " statements " SELECT '#keys rows';" }

function read_clause(clause,   name) {
  sub(/,$/, "", clause)
  # A name can contain a line break.
  if (!sub(/^  /, "", clause) || !match(clause, NAME)) is_plain = 0
  name = substr(clause, RSTART, RLENGTH)
  if (clause ~ /^PRIMARY KEY \(/) primary = substr(clause, 13)
  else if (clause ~ /^(UNIQUE )?KEY `/) {
    dropped_keys = dropped_keys ", DROP KEY " name
    added = added ", ADD " clause
    # A hash or an expression is a hidden generated column.
    if (clause ~ / USING HASH|[(,]\(/) is_plain = 0
  } else if (clause ~ "^CONSTRAINT " NAME " FOREIGN KEY ") {
    # A foreign key cannot exist without its index.
    dropped_references = dropped_references ", DROP FOREIGN KEY " name
    added = added ", ADD " clause
    note_reference(clause)
  } else if (clause ~ /^`.* AUTO_INCREMENT/) counter = name
  else if (clause ~ / GENERATED ALWAYS / || clause !~ /^(`|CONSTRAINT `)/) is_plain = 0
}

function note_reference(clause,   parent) {
  sub(/( ON [A-Z ]+)?$/, "", clause)
  gsub(/`, `/, "`,`", clause)
  if (!match(clause, NAME " \\((" NAME ",?)+\\)$")) return
  clause = substr(clause, RSTART)
  match(clause, NAME)
  parent = tolower(substr(clause, 1, RLENGTH))
  referred[parent] = referred[parent] substr(clause, RLENGTH + 2) "\n"
}

# A foreign key that refers to other columns than the primary key needs their index in this table.
function has_other_referents(number,   lists, i) {
  for (i = split(referred[tolower(names[number])], lists, "\n") - 1; i > 0; i--)
    if (lists[i] != primaries[number]) return 1
  return 0
}

function end_rows(   alter, show) {
  alter = "ALTER TABLE /* " mark " */ " created " ALGORITHM = INPLACE"
  show = "SHOW CREATE TABLE " created ";"
  names[++found] = created
  primaries[found] = primary
  # Without ANALYZE, the statistics would be those of the empty table.
  entries[found] = sprintf("%.0f\n%.0f\n%.0f\n", text + overhead - bytes_before, first_line, NR) \
    marked("drop", show " " alter dropped_references dropped_keys ";") "\n" \
    marked("add", alter added "; " show) " ANALYZE TABLE " created ";"
  first_line = 0
}

can_wait && is_row && index($0, "INSERT INTO " created " ") == 1 {
  can_wait = 0
  first_line = NR
  bytes_before = text + overhead
}
!is_row && first_line { end_rows() }

!in_program && /^CREATE TABLE / {
  created = substr($0, 14, length($0) - 15)
  in_definition = 1
  is_plain = ($0 ~ "^CREATE TABLE " NAME " \\($")
  can_wait = 0
  primary = counter = dropped_keys = dropped_references = added = ""
}
in_definition && /^\)/ {
  in_definition = 0
  # An AUTO_INCREMENT column must lead some key at all times.
  can_wait = is_plain && /^\) ENGINE=InnoDB / && !/SYSTEM VERSIONING/ && primary != "" && dropped_keys != "" &&
    (counter == "" || index(primary, "(" counter) == 1)
}
in_definition && !/^CREATE TABLE / { read_clause($0) }

END { for (at = 1; at <= found; at++) if (!has_other_referents(at)) print entries[at] >"keys" }
