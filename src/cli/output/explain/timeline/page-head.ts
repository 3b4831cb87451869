import PAGE from './page/compiled.json' with { type: 'json' };

/** Starts a self-contained page. Its Content Security Policy allows only the inline style and the given script. */
export function pageHead(title: string, scriptHash = 'none'): string {
  const policy = [
    "default-src 'none'",
    `script-src '${scriptHash}'`,
    `style-src '${PAGE.style.hash}'`,
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
<style>${PAGE.style.text}</style>
</head>`;
}
