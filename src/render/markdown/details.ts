/**
 * A collapsible section.
 * @param summary HTML, built with `escapeMarkup` and `htmlCode`
 * @param body Markdown with all fences and details closed
 */
export function collapsibleSection(summary: string, body: string, isOpen = false): string {
  return `<details${isOpen ? ' open' : ''}>\n<summary>${summary.replace(/[\r\n]+/g, ' ')}</summary>\n\n${body.trimEnd()}\n\n</details>\n`;
}
