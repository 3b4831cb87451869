import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { REFERENCE_RULES } from '#app/health/next-run/reference-rules.ts';
import type { Manifest } from '#core/model/manifest.ts';
import { mayBeTypoOf } from '#core/text/nearest-name.ts';
import { peerCounter } from '#review/coverage/reference-indexes.ts';
import { indexManifests } from '#review/merge/inventory.ts';
import { findMistake, type Sibling } from '#review/references/absence.ts';
import { indexDeclarations } from '#review/references/declarations.ts';
import { absenceIn } from '#review/references/manifest-absence.ts';
import { indexNames } from '#review/references/name-index.ts';
import { indexPeers, type Use } from '#review/references/peer-index.ts';

const ONE_BUILD = {};

function manifestOf(kind: string, namespace: string, name: string): Manifest {
  const value = { apiVersion: 'v1', kind, metadata: { namespace, name } };
  return {
    key: { group: '', kind, namespace, name },
    apiVersion: 'v1',
    cluster: '',
    parent: undefined,
    value,
    text: JSON.stringify(value),
    lacksNamespace: namespace === '',
    unset: [],
    output: ONE_BUILD,
  };
}

function manifests(kind: string, names: fc.Arbitrary<string>): fc.Arbitrary<Manifest> {
  const namespaces = fc.constantFrom('shop', 'mail', '');
  return fc.tuple(namespaces, names).map(([namespace, name]) => manifestOf(kind, namespace, name));
}

it('the name index finds the same typos as a test of every name', async () => {
  const names = fc.string({ unit: fc.constantFrom('a', 'b', 'c'), maxLength: 7 });
  await fc.assert(
    fc.property(fc.array(names, { maxLength: 400, size: 'max' }), names, (known, wanted) => {
      const typosIn = (some: readonly string[]): readonly string[] =>
        [...new Set(some)].filter((name) => mayBeTypoOf(wanted, name)).sort();
      expect(typosIn(indexNames(known).near(wanted))).toEqual(typosIn(known));
    }),
    { numRuns: 200 },
  );
});

it('an undeclared Secret gets the same advice as with a search of every Secret', async () => {
  const words = fc.constantFrom('prod', 'login', 'logni', 'wiki', '2456789bcd');
  const names = fc.array(words, { minLength: 1, maxLength: 3 }).map((parts) => parts.join('-'));
  const secrets = fc.array(manifests('Secret', names), { maxLength: 40, size: 'max' });
  await fc.assert(
    fc.property(secrets, manifests('CronJob', names), names, fc.boolean(), (declared, user, name, isNew) => {
      const inventory = indexManifests(declared);
      const side = { inventory, declarations: indexDeclarations(inventory, REFERENCE_RULES) };
      const key = { ...user.key, kind: 'Secret', name };
      const indexed = absenceIn(
        { ...side, unrendered: () => [], ...(isNew && { base: side }) },
        user,
        key,
        'run',
      );
      const all = inventory.all.map(
        (one): Sibling => ({
          key: one.key,
          isVisible: user.lacksNamespace || one.lacksNamespace || one.key.namespace === key.namespace,
          isOfSameBuild: true,
          isUsed: () => false,
        }),
      );
      const expected = findMistake({
        ...indexed,
        siblings: (accepts) => all.filter((one) => accepts(one.key.name)),
        namesakes: () => all.filter((one) => one.key.name === name),
      });
      expect(findMistake(indexed)).toEqual(expected);
    }),
    { numRuns: 500 },
  );
});

it('the peer index gives the same counts as a pass over every use', async () => {
  const names = fc.constantFrom('a', 'b', 'c');
  const anyUse = fc.record({ user: manifests('CronJob', names), name: names, isDeclared: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(anyUse), anyUse, (uses, { user, name }) => {
      const isWanted = (use: Use): boolean =>
        use.name === name && use.user.key.namespace === user.key.namespace;
      const count = (isDeclared: boolean): number => {
        const others = uses.filter((use) => !isWanted(use) && use.isDeclared === isDeclared);
        return new Set(others.map((use) => use.name)).size;
      };
      expect(indexPeers(uses)(user, { ...user.key, kind: 'Secret', name })).toEqual({
        declared: count(true),
        undeclared: count(false),
        isShared: uses.some((use) => isWanted(use) && use.user.key.name !== user.key.name),
      });
    }),
  );
});

it("the counter of backups' targets gives the same counts as a pass over every reference", async () => {
  const anyReference = fc.record({
    id: fc.constantFrom('a', 'b', 'c', 'd'),
    state: fc.constantFrom('found', 'absent', 'unknown'),
    via: fc.array(fc.record({ group: fc.constantFrom('k8up.io', 'velero.io') }), { maxLength: 1 }),
  });
  await fc.assert(
    fc.property(fc.array(anyReference, { minLength: 1 }), (references) => {
      const countPeers = peerCounter(references);
      for (const reference of references) {
        const others = references.filter(({ id }) => id !== reference.id);
        const ofOperator = others.filter(({ via }) => via[0]?.group === reference.via[0]?.group);
        const peers = ofOperator.length > 0 ? ofOperator : others;
        const count = (state) => new Set(peers.filter((one) => one.state === state).map(({ id }) => id)).size;
        expect(countPeers(reference)).toEqual({ declared: count('found'), undeclared: count('absent') });
      }
    }),
  );
});
