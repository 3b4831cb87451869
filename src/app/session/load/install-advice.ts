/**
 * Adapts a command's messages to an installation that `minutehand install` has made. A message that asks for a chart
 * value also gets the command that sets it: "the chart's value health.podLogs" is followed by
 * "(minutehand install --set health.podLogs=true)". For an export, it gets the steps to change values.yaml.
 */

import { MinutehandError, type Notice } from '#app/session/result.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { type Installer, withInstallCommand } from '#core/text/install-advice.ts';
import type { Installation } from './installation.ts';

interface Remarks {
  readonly diagnostics: readonly Diagnostic[];
  readonly notices: readonly Notice[];
}

/** Which command has made the installation: `install` or `install --export`. Undefined if neither is known to have. */
export function installerIn(installation: Installation): Installer | undefined {
  return installation.state === 'found' ? installation.installer : undefined;
}

/** Changes nothing if Minutehand was installed in another way, such as with Helm. */
export function withInstallAdvice(remarks: Remarks, installation: Installation): Remarks {
  const installer = installerIn(installation);
  if (installer === undefined) return remarks;
  return {
    diagnostics: remarks.diagnostics.map((one) =>
      one.fix === undefined
        ? one
        : { ...one, fix: withInstallCommand(one.fix, installer, one.object?.namespace) },
    ),
    notices: remarks.notices.map((one) => ({ ...one, message: withInstallCommand(one.message, installer) })),
  };
}

/** Returns a copy of the error with the advice in its summary, diagnostics and notices. */
export function errorWithInstallAdvice(error: MinutehandError, installation: Installation): MinutehandError {
  const installer = installerIn(installation);
  if (installer === undefined) return error;
  const { code, summary, details } = error;
  const { diagnostics, notices } = withInstallAdvice(error, installation);
  const advised = new MinutehandError(
    code,
    summary && withInstallCommand(summary, installer),
    diagnostics,
    details,
  );
  advised.notices.push(...notices);
  return advised;
}
