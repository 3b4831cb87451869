import { type Notice, notice } from '#app/session/result.ts';

/** The denials that the roles for tenants prevent, in the words of the API server and of ListUnreadable. */
const DENIALS: readonly RegExp[] = [
  /User "[^"]+" cannot \w+ resource "(plans|backupjobs|restorejobs)" in API group "backups\.cozystack\.io"/,
  /User "[^"]+" cannot (get|list) resource "backups" in API group "backups\.cozystack\.io"/,
  /\bplans\b.* could not be read: User "[^"]+" may not list them (in namespace|there)/,
];

const TICK_ACCOUNT = /User "system:serviceaccount:[^"]*minutehand/;

const HINT =
  "a namespace's admin gets access to its Plans and Backups with the chart's value tenants.enabled=true";

/** One hint for all messages that deny a person access to the backup kinds. */
export function tenantHints(messages: readonly string[]): readonly Notice[] {
  const ofUsers = messages.filter((message) => !TICK_ACCOUNT.test(message));
  const isDenied = ofUsers.some((message) => DENIALS.some((denial) => denial.test(message)));
  return isDenied ? [notice(HINT)] : [];
}
