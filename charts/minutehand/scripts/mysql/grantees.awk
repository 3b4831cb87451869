# Selects the accounts that have rights on a backup's databases, directly or through roles, and their own roles.
#
# Reads: the rows of SHOW CREATE USER and SHOW GRANTS with escapes, engine, and the databases in ./backed-up.
# If `all` is set, it selects the other accounts too.
# Leaves: these lines on standard output, with tabs between the fields, and still with the client's escapes:
#   holder DB ACCOUNT            the account has rights on the database. A role of MariaDB has no host.
#   unrelated ACCOUNT            the account has rights on none of the databases
#   options ACCOUNT TEXT         the end of its CREATE USER, such as REQUIRE SSL
#   privilege ACCOUNT STATEMENT  a grant on databases or their objects, or its default role
#   member ACCOUNT ROLE STATEMENT
#   denial ACCOUNT STATEMENT     a DENY of MariaDB
#   global ACCOUNT STATEMENT     a grant that reaches the whole server, or a line that is not understood
#   password ACCOUNT TEXT        its clause IDENTIFIED. No other line has a hash.

BEGIN {
  OFS = "\t"
  NAME = "(`([^`]|``)*`|'[^']*')"
  ACCOUNT = NAME "(@" NAME ")?"
  BUILT_IN = "^[`'](root|mysql|mysql\\.[a-z]+|mariadb\\.sys|debian-sys-maint|rdsadmin|)[`']@"
  while ((getline db <"backed-up") > 0) databases[db]
}

# Removes a match at the start of `rest`, and returns it.
function take(pattern,   taken) {
  if (!match(rest, "^(" pattern ")")) return ""
  taken = substr(rest, 1, RLENGTH)
  rest = substr(rest, RLENGTH + 1)
  return taken
}

function add(kind, text) {
  if (!seen[kind, account, text]++) lines[account] = lines[account] kind OFS account OFS text "\n"
}

# Whether a grant's database, which is a LIKE pattern unless the grant is on one object, includes this one.
function includes(level, db, is_pattern,   i, c, pattern) {
  level = substr(level, 2, length(level) - 2)
  gsub(/``/, "`", level)
  gsub(/\\\\/, "\\", level)
  if (!is_pattern) return level == db
  for (i = 1; i <= length(level); i++) {
    c = substr(level, i, 1)
    if (c == "%" || c == "_") pattern = pattern (c == "%" ? ".*" : ".")
    else {
      if (c == "\\") c = substr(level, ++i, 1)
      pattern = pattern (index("\\^$.[]|()*+?{}", c) ? "\\" : "") c
    }
  }
  return db ~ ("^" pattern "$")
}

function read_user(   clause) {
  take("CREATE USER ")
  accounts[account = take(ACCOUNT)]
  while (rest != "" && rest !~ /^ (DEFAULT ROLE|REQUIRE|WITH MAX_|PASSWORD EXPIRE|ACCOUNT (UN)?LOCK)/) {
    clause = clause take(" '[^']*'| [^ ]*|[^ ]+")
  }
  # Without a password, ALTER USER would keep the present one, or let it expire.
  if (clause ~ /^( IDENTIFIED WITH '(caching_sha2|mysql_native|sha256)_password')?$/)
    clause = (clause == "" ? " IDENTIFIED" : clause) " BY ''"
  # MySQL hides the hash from a user that may not read it.
  if (clause !~ /<secret>/) add("password", clause)
  if (take(" DEFAULT ROLE ")) default_roles[account] = take("(" ACCOUNT ",?)+")
  add("options", rest)
}

# The line belongs to the account of the line before it. Only a restore's messages use it, so it must have no hash.
function read_unknown(   db) {
  sub(/ (IDENTIFIED|USING) .*/, " ...")
  add("global", $0)
  for (db in databases) holds[db, account]
}

function read_grant(   head, grantee, tail, statement, level, is_pattern, db, role) {
  head = take("(GRANT|DENY|REVOKE|SET DEFAULT ROLE) ([^`']|" NAME ")* (TO|FROM|FOR) ")
  if (head == "" || (grantee = take(ACCOUNT "|PUBLIC")) == "") return read_unknown()
  accounts[account = grantee]
  # MariaDB puts the hash after the account.
  tail = rest ~ / WITH GRANT OPTION/ ? " WITH GRANT OPTION" : rest ~ / WITH ADMIN OPTION/ ? " WITH ADMIN OPTION" : ""
  statement = head account tail
  rest = head
  if (take("SET DEFAULT ROLE ")) default_roles[account] = take(ACCOUNT)
  else if (head ~ /^GRANT [`']/) {
    take("GRANT ")
    while ((role = take(ACCOUNT)) != "") {
      memberships[account, role]
      add("member", role OFS "GRANT " role " TO " account tail)
      take(",")
    }
  } else if (take("(GRANT|DENY) ([^`]|" NAME ")* ON ([A-Z]+ )*") && head !~ /^GRANT PROXY / && (level = take(NAME))) {
    is_pattern = rest ~ /^\.\* /
    add(head ~ /^DENY / ? "denial" : includes(level, "mysql", is_pattern) ? "global" : "privilege", statement)
    for (db in databases) if (includes(level, db, is_pattern)) holds[db, account]
  } else if (head ~ /^DENY /) {
    add("denial", statement)
    denied[account]
  } else if (statement != "GRANT USAGE ON *.* TO " account) {
    add("global", statement)
    if (head ~ /^GRANT (.*, )?(ALL PRIVILEGES|SELECT|INSERT|UPDATE|DELETE)[, ]/)
      for (db in databases) holds[db, account]
  }
}

# Passes each database on along the memberships: from a role to its members with (2, 1), and back with (1, 2).
function spread(from, to,   is_complete, key, pair, db) {
  while (!is_complete) {
    is_complete = 1
    for (key in memberships) {
      split(key, pair, SUBSEP)
      if (pair[1] ~ BUILT_IN) continue
      for (db in databases)
        if ((db, pair[from]) in holds && !((db, pair[to]) in holds)) { holds[db, pair[to]]; is_complete = 0 }
    }
  }
}

{ rest = $0 }
/^CREATE USER / { read_user(); next }
{ read_grant() }

END {
  spread(2, 1)
  spread(1, 2)
  for (account in accounts) {
    if (account ~ BUILT_IN) continue
    held = 0
    # Every account has the rights of PUBLIC, and its denials.
    for (db in databases) {
      if (!((db, account) in holds || (db, "PUBLIC") in holds || (account == "PUBLIC" && account in denied))) continue
      print "holder", db, account
      held++
    }
    if (!held && !all) continue
    if (!held) print "unrelated", account
    if (account in default_roles)
      add("privilege", "SET DEFAULT ROLE " default_roles[account] (engine == "mysql" ? " TO " : " FOR ") account)
    printf "%s", lines[account]
  }
}
