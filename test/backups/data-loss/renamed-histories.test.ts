import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isOfSameApplication } from '#backups/api/plan-backups.ts';
import { lossEvidence } from '#backups/plan/loss-evidence.ts';
import { expiredBackups } from '#backups/retention/verdict.ts';
import { FAILED, LOST, PASSED, Series } from '#test/backups/support/series.ts';
import { YEAR_PLAN, YEARS } from '#test/backups/support/years.ts';
import { propertyOptions, TIMEOUT_MS } from '#test/system/properties/support/effort.ts';

function severityOf(series: Series): string {
  const { problems, warnings } = lossEvidence(series.judge());
  return problems[0]?.reason ?? (warnings.length > 0 ? 'warning' : 'none');
}

test.each(YEARS.filter(({ isQuiet }) => isQuiet))(
  'a year of $name with two complete moves has the alerts of that year without them, and few more Backups',
  ({ annotations, dataOn, most }) => {
    const [moved, unmoved] = [0, 1].map(() => new Series({ ...YEAR_PLAN, ...annotations }));
    for (let night = 0; night < 365; night++) {
      if (night === 20 || night === 43) moved.retarget({ name: `db-${night}` });
      const { size, databases = ['main'] } = dataOn(night);
      for (const series of [moved, unmoved])
        series.nights(1, { size: Math.round(size), contents: { databases } }).expire();
      expect(severityOf(moved), `night ${night}`).toBe(severityOf(unmoved));
    }
    expect(moved.judge().verdicts.length).toBeLessThanOrEqual(most);
  },
  TIMEOUT_MS,
);

const NIGHT = fc.record({
  application: fc.option(fc.constantFrom('db', 'second', 'third'), { freq: 2, nil: undefined }),
  keepsApplication: fc.nat(2).map(Boolean),
  size: fc.constantFrom(1e6, 7e5, 45e4, 3e5, 12e4, 5e4, 2e4, 4e3, null),
  state: fc.constantFrom({}, {}, {}, PASSED, FAILED, LOST),
  kind: fc.constantFrom('night', 'night', 'night', 'night', 'manual', 'undo', 'restore'),
  expires: fc.boolean(),
});
const RULES = fc.constantFrom('latest=1', 'latest=2', 'daily=3,weekly=2');

function play(series: Series, { application, keepsApplication, size, state, kind }): void {
  if (application && !keepsApplication) series.retarget({ name: application });
  const targetApplicationRef = series.plan.spec.applicationRef;
  if (kind === 'night') series.nights(1, { size, ...state });
  else if (kind !== 'restore') series[kind]({ size, ...state });
  else if (series.backups.length > 0) series.restore(0, 'Succeeded', { targetApplicationRef });
}

/** What expires if the Backup's application is compared with no other: those of the others belong to another Plan. */
function expiresAlone(series: Series, backup): boolean {
  const alone = Object.assign(new Series(), series);
  alone.backups = series.backups.map((one) =>
    isOfSameApplication(one, backup) ? one : { ...one, spec: { ...one.spec, planRef: undefined } },
  );
  return expiredBackups(alone.plan, alone.input).includes(backup);
}

test(
  'in random histories, the comparison across renames never makes a Backup expire',
  async () => {
    const property = fc.property(
      RULES,
      fc.array(NIGHT, { minLength: 8, maxLength: 24 }),
      (retention, nights) => {
        const series = new Series({ retention });
        for (const night of nights) {
          play(series, night);
          const expired = expiredBackups(series.plan, series.input);
          expect(expired.filter((one) => !expiresAlone(series, one))).toEqual([]);
          if (night.expires) series.expire();
        }
      },
    );
    await fc.assert(property, propertyOptions('losses'));
  },
  TIMEOUT_MS,
);
