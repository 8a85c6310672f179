/** Removes what may differ between a typed title and a pasted heading. */
function bare(title: string): string {
  const words = title.replace(/[*_`\\]/g, '').replace(/\s+/g, ' ');
  return words
    .replace(/’/g, "'")
    .replace(/^ |[ .:?!]+$/g, '')
    .toLowerCase();
}

/** Removes a first heading that repeats the title, as the server does for a saved article. */
export function withoutTitle(text: string, title: string): string {
  const [line, heading] = /^\n*#{1,6} (.+)\n(?=\s*\S)/.exec(text) ?? [];
  return line && heading && bare(heading) === bare(title) ? text.slice(line.length) : text;
}
