/** A kind of detail line: the pattern of its start, its title, and a one-sentence note or ''. */
export type DetailPattern = readonly [pattern: RegExp, title: string, note: string];
