# shellcheck shell=bash disable=SC2154,SC2034
# These functions turn an archive into SQL. A list is a file in the format of `pg_restore --list`.
NAME='(("[^"]*")+|[A-Za-z0-9_$]+)'
options=(--no-subscriptions)

# The type of rows is renamed, because TABLE DATA also starts the entry of a table in the schema DATA.
list() { pg_restore -l "$1" | sed -E '/^;/d;s/^([0-9]+; 0 [0-9]+) TABLE DATA /\1 ROWS /'; }
entries() { sed -nE "/^[0-9]+; [0-9]+ [0-9]+ ($1) /p"; }
without() { sed -E "/^[0-9]+; [0-9]+ [0-9]+ ($1) /d"; }
except() { awk 'FILENAME == ARGV[1] { seen[$0]; next } !($0 in seen)' "$1" -; }

# script ARCHIVE LIST [OPTION...]. The header would lift the lock timeout, and servers before 17 reject transaction_timeout.
# The rows pass through cat, which is much cheaper than sed.
script() {
  pg_restore -f - "${options[@]}" -L "$2" "${@:3}" "$1" | {
    while IFS= read -r line; do
      case $line in
        'SET lock_timeout'*) ;;
        'SET transaction_timeout'*) echo "SELECT set_config(name, '0', false) FROM pg_settings WHERE name = 'transaction_timeout';" ;;
        *) printf '%s\n' "$line" ;;
      esac
      [[ $line != 'SET row_security'* ]] || break
    done
    cat
  }
}

# definitions ARCHIVE LIST [OPTION...] prints one statement or comment per line. Line breaks become \001n, and quoted
# spaces \001s, so a pattern cannot match the user's text. Functions and rules can hold statements, and end at a comment.
definitions() {
  script "$1" <(without 'ROWS|BLOBS' <"$2") "${@:3}" | awk '
    function finish() { if (open) print ""; open = 0 }
    quote == "" && /^(--|\\|$)/ { if (/^--/) { finish(); print }; next }
    !open { whole = /^CREATE (OR REPLACE )?(FUNCTION|PROCEDURE|RULE) / }
    {
      if (open++) printf "\001n"
      rest = $0
      gsub("\001", "\001e", rest)
      while (rest != "") {
        if (quote != "") {
          n = index(rest, quote)
          text = n ? substr(rest, 1, n - 1 + length(quote)) : rest
          rest = substr(rest, length(text) + 1)
          gsub(" ", "\001s", text)
          if (n) quote = ""
        } else if (match(rest, "[\"\047]|[$][A-Za-z_]*[$]")) {
          quote = substr(rest, RSTART, RLENGTH)
          text = substr(rest, 1, RSTART + RLENGTH - 1)
          rest = substr(rest, RSTART + RLENGTH)
        } else { text = rest; rest = "" }
        printf "%s", text
      }
      if (quote == "" && !whole && /;$/) finish()
    }
    END { finish() }'
}
UNMASK='function unmask(s) { gsub("\001s", " ", s); gsub("\001n", "\n", s); gsub("\001e", "\001", s); return s }'
unmask() { awk "$UNMASK"' { print unmask($0) }'; }

# Turns definitions into input for psql. They are passed as strings, so psql neither splits them nor expands anything.
DB=$'\001d'
execute() {
  awk -v tag="\$q$RANDOM$RANDOM$RANDOM$RANDOM\$" "$UNMASK"'
    /^--/ { next }
    { s = $0; gsub("\001d", tag " || quote_ident(:\047db\047) || " tag, s); print (n++ ? "," : "SELECT"), tag unmask(s) tag }
    n == 100 { print "\\gexec"; n = 0 }
    END { if (n) print "\\gexec" }'
}

# render ARCHIVE LIST [in-transaction] prints the input for psql. Only data, which psql copies, is printed as it is.
render() {
  local parts part
  parts=$(mktemp -d "$tmp/parts.XXXXXX")
  # pg_restore puts grants after all data.
  awk -v to="$parts/" '{ line[NR] = $0; type[NR] = $4 ~ /^(ROWS|BLOBS)$/ ? $4 : $4 == "ACL" || $4 $5 == "DEFAULTACL" ? "ACL" : "SQL" }
    $4 ~ /^(ROWS|BLOBS)$/ { last = NR }
    END { for (i = 1; i <= NR; i++) {
      if (i > last || type[i] == "ACL") { print line[i] >(to "last.SQL"); continue }
      if (type[i] != current) { close(file); current = type[i]; file = to (1000000 + i) "." current }
      print line[i] >file } }' "$2"
  touch "$parts/last.SQL"
  for part in "$parts"/*; do
    case $part:${3:-} in
      *.SQL:*) definitions "$1" "$part" | execute ;;
      *.BLOBS:in-transaction) script "$1" "$part" | sed -E '/^(BEGIN|COMMIT);$/d' ;;
      *) script "$1" "$part" ;;
    esac
  done
}

# An attached index of a partition, and its constraint, cannot be dropped alone. They go with the parent's.
drops() {
  awk 'NR == FNR { if ($4 $5 == "INDEXATTACH") attached[$6, $(NF - 1)]; next }
    !($4 ~ /^(INDEX|CONSTRAINT)$/ && ($5, $(NF - 1)) in attached)' "$2" "$2" >"$tmp/drops"
  definitions "$1" "$tmp/drops" --clean --if-exists | sed -E '/^-- (Data for )?Name: /,$d' | execute
}

# Prints CREATE DATABASE on the first line, then the owner, comment, settings and grants, with $DB as the name.
properties() {
  pg_restore -l --create "$1" | entries 'DATABASE|(ACL|COMMENT|SECURITY LABEL) - DATABASE' >"$tmp/list"
  definitions "$1" "$tmp/list" --create | sed -nE "/^(CREATE|ALTER|COMMENT|SECURITY|GRANT|REVOKE|(RE)?SET SESSION) /!d
    s/ DATABASE $NAME/ DATABASE $DB/;s/ LOCALE_PROVIDER = libc//;p"
}

# Prints the unlogged tables whose rows the dump lacks, as every dump from a standby does.
unlogged() { # FILE with the oids of tables to skip
  list dump | cat "$1" - | awk 'NF == 1 { filled[$1] } $4 == "ROWS" { filled[$3] } $2 == 1259 && $4 == "TABLE" { table[NR] = $0; oid[NR] = $3 }
    END { for (i = 1; i <= NR; i++) if (i in table && !(oid[i] in filled)) print table[i] }' >"$tmp/list"
  definitions dump "$tmp/list" | sed -nE "/nPARTITION BY /d;s/^CREATE UNLOGGED TABLE ($NAME\.$NAME).*/\1/p" | unmask | enumerate
}

# Schemas and their grants come first: only a superuser can give an object to a role that lacks CREATE on its schema.
FOUNDATION='SCHEMA|ACL - SCHEMA|EXTENSION'
foundation() {
  # A dump has the schema public as a difference from its initial state.
  cat <<'SQL'
SELECT 'CREATE SCHEMA public' WHERE to_regnamespace('public') IS NULL AND :'mode' = 'exact' \gexec
SELECT count(*) > 0 AS reset FROM pg_namespace WHERE nspname = 'public' AND pg_has_role(nspowner, 'USAGE') AND :'mode' = 'exact' \gset
\if :reset
  SELECT 'ALTER SCHEMA public OWNER TO pg_database_owner' WHERE :SERVER_VERSION_NUM >= 150000 \gexec
  COMMENT ON SCHEMA public IS 'standard public schema';
  SELECT DISTINCT format('REVOKE ALL ON SCHEMA public FROM %s CASCADE', coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC'))
    FROM pg_namespace, aclexplode(nspacl) WHERE nspname = 'public' \gexec
  SELECT format('GRANT ALL ON SCHEMA public TO %s', nspowner::regrole),
    format('GRANT %s ON SCHEMA public TO PUBLIC', CASE WHEN :client < 15 THEN 'ALL' ELSE 'USAGE' END)
    FROM pg_namespace WHERE nspname = 'public' \gexec
  SELECT 'DROP SCHEMA public' WHERE current_setting('minutehand.record')::jsonb->>'public' = 'false' \gexec
\endif
SQL
  grants_on_extension_schemas <"$1" >"$tmp/late-grants"
  render dump <(entries 'SCHEMA|ACL - SCHEMA' <"$1" | except "$tmp/late-grants")
  # A dump does not name the owner or version of an extension. If the owner cannot create it, the dump's own command follows.
  cat <<'SQL'
DO $do$ DECLARE e jsonb; BEGIN
  FOR e IN SELECT jsonb_array_elements(current_setting('minutehand.record')::jsonb->'extensions') LOOP BEGIN
    EXECUTE format('SET ROLE %I; CREATE EXTENSION IF NOT EXISTS %I SCHEMA %I %s; RESET ROLE', e->>'owner', e->>'name', e->>'schema',
      (SELECT format('VERSION %L', version) FROM pg_available_extension_versions WHERE name = e->>'name' AND version = e->>'version'));
  EXCEPTION WHEN OTHERS THEN NULL; END; END LOOP;
END $do$;
SQL
  render dump <(entries EXTENSION <"$1")
  [ ! -s "$tmp/late-grants" ] || render dump "$tmp/late-grants"
}
# A schema that an extension creates, such as cron, has grants but no entry of its own.
grants_on_extension_schemas() {
  awk '$4 == "SCHEMA" { own[$6] } $4 $5 $6 == "ACL-SCHEMA" && $7 !~ /^(public$|")/ && !($7 in own)'
}

# Default privileges would add grants to the restored objects. Sets :redo to the commands that bring them back.
reset_default_privileges() {
  cat <<'SQL'
SELECT coalesce(string_agg(CASE WHEN added THEN take ELSE give END, '' ORDER BY added DESC), '') AS undo,
  coalesce(string_agg(CASE WHEN added THEN give ELSE take END, '' ORDER BY added), '') AS redo
FROM pg_default_acl, LATERAL (
  SELECT true AS added, * FROM unnest(defaclacl) i, aclexplode(ARRAY[i]) UNION ALL
  SELECT false, NULL, * FROM aclexplode(acldefault(translate(defaclobjtype::text, 'S', 's')::"char", defaclrole)) WHERE defaclnamespace = 0) a,
  concat('ALTER DEFAULT PRIVILEGES FOR ROLE ', defaclrole::regrole, ' IN SCHEMA ' || nullif(defaclnamespace, 0)::regnamespace) head,
  concat(privilege_type, ' ON ', ('{TABLES,SEQUENCES,FUNCTIONS,TYPES,SCHEMAS,LARGE OBJECTS}'::text[])[strpos('rSfTnL', defaclobjtype::text)]) what,
  coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC') who,
  format('%s GRANT %s TO %s%s;', head, what, who, CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END) give,
  format('%s REVOKE %s FROM %s;', head, what, who) take
WHERE pg_has_role(defaclrole, 'USAGE') \gset
SELECT :'undo' \gexec
SQL
}

# Replaces the properties of the current database, which are in the file $1, with those of the dump.
set_properties() {
  cat <<'SQL'
COMMENT ON DATABASE :"db" IS NULL;
ALTER DATABASE :"db" CONNECTION LIMIT -1 IS_TEMPLATE false;
SELECT format('REVOKE ALL ON DATABASE %I FROM %s CASCADE', datname, coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC')),
  format('GRANT ALL ON DATABASE %1$I TO %2$s; GRANT CONNECT, TEMPORARY ON DATABASE %1$I TO PUBLIC', datname, datdba::regrole)
  FROM pg_database, aclexplode(datacl) WHERE datname = :'db' \gexec
SQL
  # A setting that is already equal is left alone, because only a superuser may be able to change it.
  {
    definitions dump /dev/null
    except "$tmp/properties" <"$1" | sed -nE "s/^(ALTER .* $DB) SET ($NAME) TO .*/\1 RESET \2;/p"
    sed 1d "$tmp/properties" | except <(sed -nE "/^ALTER .* $DB (SET|OWNER TO) /p" "$1")
  } | execute
}
