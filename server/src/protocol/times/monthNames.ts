const ENGLISH = 'january february march april may june july august september october november december'.split(
  ' ',
);
const CHINESE = '一 二 三 四 五 六 七 八 九 十 十一 十二'.split(' ').map((number) => `${number}月`);

/** Returns the month (1 to 12) whose English name begins with three or more letters. */
export const englishMonth = (start: string): number | undefined =>
  (start.length > 2 && ENGLISH.findIndex((name) => name.startsWith(start.toLowerCase())) + 1) || undefined;

/** Other languages in which `dmesg -T` and `journalctl` may print a month. */
const LANGUAGES = ['de', 'fr', 'es', 'pt', 'it', 'nl', 'sv', 'da', 'pl', 'ru', 'uk', 'tr'];

const namesByLanguage = new Map<string, readonly string[]>();

function namesIn(language: string): readonly string[] {
  const existing = namesByLanguage.get(language);
  if (existing) return existing;
  const format = new Intl.DateTimeFormat(language, { month: 'long', timeZone: 'UTC' });
  const names = Array.from({ length: 12 }, (_, month) => format.format(Date.UTC(2000, month)).toLowerCase());
  namesByLanguage.set(language, names);
  return names;
}

/** Returns the month (1 to 12) for a number or an abbreviated name: `3`, `Mar`, `Mär`, `mars`, `三月`. */
export function monthNamed(name: string): number | undefined {
  if (/^\d\d?[月월\ufffd]{0,2}$/.test(name)) return parseInt(name, 10);
  const common = CHINESE.indexOf(name) + 1 || englishMonth(name);
  if (common || name.length < 3) return common;
  // Russian dates have the genitive, which changes the third letter of May.
  const start = name.toLowerCase().replace('мая', 'май');
  for (const language of LANGUAGES) {
    const months = namesIn(language).flatMap((full, index) => (full.startsWith(start) ? index + 1 : []));
    if (months.length === 1) return months[0];
  }
  return undefined;
}
