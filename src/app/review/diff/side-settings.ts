/** Gives the base and the head of a diff the settings that their own ticks would have. */

import { checkReferences, type ReferenceCheck } from '#app/health/next-run/reference-check.ts';
import { isConfigGiven } from '#app/session/config/settings.ts';
import { type Installation, NOT_DECLARED } from '#app/session/load/installation.ts';
import { installedSettings } from '#app/session/load/installed-settings.ts';
import { chooseInstallation, foundIn } from '#app/session/load/releases.ts';
import { namespaceOf } from '#app/session/load/select.ts';
import type { Settings } from '#core/kind/kind.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { DiffRequest } from './request.ts';
import type { SideInput } from './side.ts';

/** A side with the configuration of its own ticks. */
export interface ConfiguredSide extends SideInput {
  readonly installation: Installation;
  /** Has the side's settings. Both sides read the same kinds and select the same objects. */
  readonly request: DiffRequest;
  readonly references: ReferenceCheck;
  /** Whether the side's configuration leaves a schedule out, so that no tick runs it. */
  readonly isIgnored?: ((schedule: KubeObject) => boolean) | undefined;
}

interface Installations {
  /** Of the side that is configured, which may be the base itself. */
  readonly installation: Installation;
  readonly baseInstallation: Installation;
}

/**
 * Drops the budgets. They only delay a write to a later tick, so a low `maxDeletes` would hide deletions from the diff.
 * Also drops the cluster's name, which only labels the records of Backups.
 */
function comparedSettings(settings: Settings): Partial<Settings> {
  const {
    maxCreates: _maxCreates,
    maxCreatesPerLane: _maxCreatesPerLane,
    maxDeletes: _maxDeletes,
    maxRunningBackups: _maxRunningBackups,
    clusterName: _clusterName,
    ...compared
  } = settings;
  return compared;
}

/** A configuration that the user gives to `diff` applies to both sides, in place of their installations. */
function configureSide(
  side: SideInput,
  request: DiffRequest,
  { installation, baseInstallation }: Installations,
): ConfiguredSide {
  const { ports, options, read } = request;
  const references = checkReferences(side.input, read);
  const installed = installedSettings(ports, installation, options, 'all');
  if (installed === undefined || isConfigGiven(options, read.config))
    return { ...side, installation, references, request };

  // Both sides forecast the kinds of the base. Otherwise, a change could turn off a kind and hide its edits to that kind.
  const { forecastKinds } = installedSettings(ports, baseInstallation, options, 'all') ?? read;
  const settings = { ...read.settings, ...comparedSettings(installed.settings) };
  const sideRequest = { ...request, read: { ...read, forecastKinds, settings } };
  return { ...side, installation, references, request: sideRequest, isIgnored: installed.isIgnored };
}

function isUnusable(installation: Installation): boolean {
  if (installation.state === 'several')
    return installation.releases.some((one) => isUnusable(one.installation));
  return installation.state === 'unusable';
}

/**
 * A side with an invalid configuration uses the valid one of the opposite side. With the defaults instead, one typo would
 * seem to change every schedule. The typo itself is reported separately.
 */
function usableInstallation(installation: Installation, fallback: Installation): Installation {
  if (!isUnusable(installation)) return installation;
  const hasFallback = !isUnusable(fallback) && foundIn(fallback).length > 0;
  return hasFallback ? fallback : installation;
}

function declaredInstallation({ input }: SideInput, { options }: DiffRequest): Installation | undefined {
  if (input.installations.length === 0) return undefined;
  return chooseInstallation(input.installations, namespaceOf(options));
}

/** @param live the installation of the cluster that supplies the statuses. It applies to a side that declares none. */
export function configureSides(
  base: SideInput,
  head: SideInput,
  request: DiffRequest,
  live: Installation = NOT_DECLARED,
): readonly [base: ConfiguredSide, head: ConfiguredSide] {
  const inBase = declaredInstallation(base, request) ?? live;
  const inHead = declaredInstallation(head, request) ?? live;
  const baseInstallation = usableInstallation(inBase, inHead);
  const headInstallation = usableInstallation(inHead, inBase);
  return [
    configureSide(base, request, { installation: baseInstallation, baseInstallation }),
    configureSide(head, request, { installation: headInstallation, baseInstallation }),
  ];
}
