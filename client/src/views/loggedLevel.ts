/** Log formats whose lines have no level. The language server assigns one. */
const FORMATS_WITHOUT_LEVELS: ReadonlySet<string | undefined> = new Set([
  'gc',
  'capture',
  'tcpmon',
  'transaction-log',
]);

/** Returns a line's level only if the log itself has it, so that grep finds what is shown. */
export const loggedLevel = (
  format: string | undefined,
  { level }: { readonly level?: string },
): string | undefined => (FORMATS_WITHOUT_LEVELS.has(format) ? undefined : level);
