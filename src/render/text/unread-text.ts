/** Marks a report as incomplete. The read errors are reported separately. */
export interface UnreadOptions {
  /** Some input could not be read. */
  readonly failedReads?: boolean;
}

/** The message for a report without schedules. */
export function noneText({ failedReads = false }: UnreadOptions): string {
  return failedReads ? 'No schedule could be read, so nothing was evaluated.' : 'No schedules were found.';
}

/** The footer for an incomplete report. */
export function incompleteText({ failedReads = false }: UnreadOptions): string | undefined {
  return failedReads ? 'Some input could not be read, so this report is incomplete.' : undefined;
}

/** The footer after an empty line, if the report is incomplete. */
export function incompleteLines(options: UnreadOptions): readonly string[] {
  const text = incompleteText(options);
  return text === undefined ? [] : ['', text];
}
