import type { Format } from './mysql-server.ts';

const COLUMNS = 'code varchar(40) NOT NULL, v varchar(500), n int';
const USUAL = `id int PRIMARY KEY, ${COLUMNS}`;

/** The name, whether its keys can follow its rows, the definition, and the only engine that has it. */
export type Table = readonly [string, boolean, string, Format?];

export const PLAIN: Table = [
  'y_plain',
  true,
  `(id int AUTO_INCREMENT PRIMARY KEY, ${COLUMNS}, KEY k3 (n DESC) COMMENT 'it''s,\té', UNIQUE KEY u2 (n), KEY k1 (v),
    UNIQUE KEY u1 (code), KEY k0 (n, code) USING BTREE) AUTO_INCREMENT = 900000 CHARSET latin1`,
];

export const CHILD: Table = [
  'b_child',
  true,
  `(${USUAL}, FOREIGN KEY (n) REFERENCES y_plain (id) ON DELETE NO ACTION ON UPDATE RESTRICT,
    FOREIGN KEY (id) REFERENCES y_plain (id) ON DELETE CASCADE)`,
];

export const AWKWARD: readonly Table[] = [
  PLAIN,
  CHILD,
  [
    'a_child',
    true,
    `(${USUAL}, KEY zz (n), KEY aa (code),
      CONSTRAINT to_unique FOREIGN KEY (code) REFERENCES z_parent (code) ON DELETE CASCADE ON UPDATE CASCADE)`,
  ],
  ['z_parent', false, `(${USUAL}, UNIQUE KEY (code), KEY (n))`],
  ['self_ref', true, `(${USUAL}, FOREIGN KEY (n) REFERENCES self_ref (id) ON DELETE SET NULL)`],
  ['words', false, `(${USUAL}, FULLTEXT f1 (code), KEY (n))`],
  ['places', false, `(${USUAL}, g point NOT NULL DEFAULT (point(1, 2)), SPATIAL KEY (g), KEY (n))`],
  ['hashed', true, `(${USUAL}, KEY (code), UNIQUE KEY (id, n)) PARTITION BY HASH (id) PARTITIONS 4`],
  [
    'ranges',
    true,
    `(${USUAL}, KEY (code)) PARTITION BY RANGE (id) (PARTITION a VALUES LESS THAN (9), PARTITION b VALUES LESS THAN MAXVALUE)`,
  ],
  ['no_primary', false, `(id int NOT NULL, ${COLUMNS}, UNIQUE KEY (id), KEY (code))`],
  ['no_secondary', false, `(${USUAL})`],
  [
    'counter',
    false,
    `(id int NOT NULL AUTO_INCREMENT, ${COLUMNS}, PRIMARY KEY (n, id), KEY (id), KEY (code))`,
  ],
  [
    'computed',
    false,
    `(${USUAL}, s int AS (n + 1) STORED, w int AS (n + 2) VIRTUAL, KEY (s), KEY (w), FOREIGN KEY (n) REFERENCES y_plain (id))`,
  ],
  [
    'checked',
    true,
    `(${USUAL}, KEY (code), CONSTRAINT above CHECK (n > 0), CONSTRAINT fk9 FOREIGN KEY (n) REFERENCES y_plain (id))`,
  ],
  [
    'odd ``name`` (x)',
    true,
    `(${USUAL}, KEY \`a\`\`b, c\` (code), CONSTRAINT \`f\`\`k\` FOREIGN KEY (n) REFERENCES y_plain (id))`,
  ],
  ['broken', false, `(${USUAL}, KEY \`a\nb\` (code))`],
  ['ignored', true, `(${USUAL}, KEY (code) IGNORED)`, 'mariadb'],
  ['hidden', true, `(${USUAL}, KEY (code) INVISIBLE)`, 'mysql'],
  ['expression', false, `(${USUAL}, KEY ((n * 2)))`, 'mysql'],
  ['zero_date', true, `(${USUAL}, d datetime NOT NULL DEFAULT '0000-00-00 00:00:00', KEY (d), KEY (code))`],
  ['myisam', false, `(${USUAL}, KEY (code)) ENGINE = MyISAM`],
  ['compressed', true, `(${USUAL}, KEY (code)) ROW_FORMAT = COMPRESSED KEY_BLOCK_SIZE = 8`],
  ['long_unique', false, `(${USUAL}, t text, UNIQUE (t), KEY (n))`, 'mariadb'],
  ['versioned', false, `(${USUAL}, KEY (n)) WITH SYSTEM VERSIONING`, 'mariadb'],
];

export const POOL = '--innodb-buffer-pool-size=8M';
const DIGITS = `(${Array.from({ length: 26 }, (_, digit) => `SELECT ${digit} d`).join(' UNION ')})`;
/** 17,576 rows, which exceed the pool. */
const ROWS = `SELECT i, lpad(i * 7919 % 100003, 32, 'c'), repeat(left(sha2(i, 256), 32), 14), i
  FROM (SELECT 1 + a.d * 676 + b.d * 26 + c.d i FROM ${DIGITS} a, ${DIGITS} b, ${DIGITS} c) numbers ORDER BY i`;

export function creationOf(tables: readonly Table[]): string {
  const statements = tables.map(
    ([name, , definition]) =>
      `CREATE TABLE \`${name}\` ${definition}; INSERT INTO \`${name}\` (id, code, v, n) ${ROWS};`,
  );
  return `SET foreign_key_checks = 0, sql_mode = ''; ${statements.join('\n')}`;
}
