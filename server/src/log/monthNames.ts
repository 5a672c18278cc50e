/**
 * Languages in which `dmesg -T` and `journalctl` may print a month. English comes first, so it wins if it
 * matches.
 */
const LANGUAGES = ['en', 'de', 'fr', 'es', 'pt', 'it', 'nl', 'sv', 'da', 'pl', 'ru', 'uk', 'tr'];

const namesByLanguage = new Map<string, readonly string[]>();

function namesIn(language: string): readonly string[] {
  const existing = namesByLanguage.get(language);
  if (existing) return existing;
  const format = new Intl.DateTimeFormat(language, { month: 'long', timeZone: 'UTC' });
  const names = Array.from({ length: 12 }, (_, month) => format.format(Date.UTC(2000, month)).toLowerCase());
  namesByLanguage.set(language, names);
  return names;
}

/** Returns the month (1 to 12) for a number or an abbreviated name: `3`, `Mar`, `Mär`, `mars`. */
export function monthNamed(name: string): number | undefined {
  if (/^\d+$/.test(name)) return Number(name);
  // Russian dates have the genitive, which changes the third letter of May.
  const start = name.toLowerCase().replace('мая', 'май');
  for (const language of LANGUAGES) {
    const months = namesIn(language).flatMap((full, index) => (full.startsWith(start) ? index + 1 : []));
    if (months.length === 1) return months[0];
  }
  return undefined;
}
