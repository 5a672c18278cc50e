/** The UTC offsets that each abbreviation may mean, in minutes. */
const OFFSETS_BY_ABBREVIATION: Readonly<Record<string, readonly number[]>> = {
  UTC: [0],
  GMT: [0],
  CST: [480, -360],
  CDT: [-300],
  EST: [-300],
  EDT: [-240],
  MST: [-420],
  MDT: [-360],
  PST: [-480],
  PDT: [-420],
  CET: [60],
  CEST: [120],
  EET: [120],
  EEST: [180],
  BST: [60],
  IST: [330, 60, 120],
  MSK: [180],
  HKT: [480],
  SGT: [480],
  JST: [540],
  KST: [540],
  AKST: [-540],
  AKDT: [-480],
  HST: [-600],
  AST: [-240, 180],
  ADT: [-180],
  BRT: [-180],
  WET: [0],
  WEST: [60],
  SAST: [120],
  IDT: [180],
  PKT: [300],
  WIB: [420],
  AWST: [480],
  ACST: [570],
  ACDT: [630],
  AEST: [600],
  AEDT: [660],
  NZST: [720],
  NZDT: [780],
  NST: [-210],
  NDT: [-150],
  ART: [-180],
  COT: [-300],
  MEZ: [60],
  MESZ: [120],
  WAT: [60],
  CAT: [120],
  EAT: [180],
  TRT: [180],
  GST: [240],
  NPT: [345],
  ICT: [420],
  MYT: [480],
  PHT: [480],
  WITA: [480],
};

/** What people call a time zone, without `time`. Windows says `Pacific Standard Time` in summer too. */
const ZONES_BY_NAME: readonly (readonly [names: RegExp, zone: string])[] = [
  [/^(?:z|zulu|(?:coordinated )?universal|greenwich mean)$/, 'UTC'],
  [/^(?:pt|pacific|美西|太平洋)$/, 'America/Los_Angeles'],
  [/^(?:mt|mountain)$/, 'America/Denver'],
  [/^(?:ct|central)$/, 'America/Chicago'],
  [/^(?:et|eastern|美东)$/, 'America/New_York'],
  [/^(?:uk|british)$/, 'Europe/London'],
  [/^(?:central|w\.) europe(?:an)?$/, 'Europe/Berlin'],
  [/^india$/, 'Asia/Kolkata'],
  [/^(?:china|beijing|北京|中国)$/, 'Asia/Shanghai'],
  [/^(?:japan|日本|东京)$/, 'Asia/Tokyo'],
  [/^korea$/, 'Asia/Seoul'],
];

/** Returns the abbreviation or IANA name for `pst`, `Pacific Time`, `Berlin time` or `europe/berlin`. */
export function zoneNamed(written: string): string | undefined {
  if (written.includes('/')) return ianaZone(written);
  const lower = written.toLowerCase();
  const name = lower.replace(/^us |(?: standard| daylight| summer)? time$|(?:标准)?(?:时间|時間)$/g, '');
  // On Windows, this is the time of London.
  if (lower === 'gmt standard time') return 'Europe/London';
  if (name.toUpperCase() in OFFSETS_BY_ABBREVIATION) return name === 'gmt' ? 'UTC' : name.toUpperCase();
  const [, zone] = ZONES_BY_NAME.find(([names]) => names.test(name)) ?? [];
  if (zone || name === lower) return zone;
  const city = `/${name.replaceAll(' ', '_')}`;
  return Intl.supportedValuesOf('timeZone').find((known) => known.toLowerCase().endsWith(city));
}

function ianaZone(name: string): string | undefined {
  try {
    const { timeZone } = new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions();
    // Some names resolve to their former spelling.
    return timeZone.toLowerCase() === name.toLowerCase() ? timeZone : name;
  } catch {
    return undefined;
  }
}

export const isKnownZone = (zone: string): boolean => possibleOffsetsOf(zone).length > 0 || !!zoneNamed(zone);

/**
 * Returns the UTC offsets that a time zone such as `CST` or `+08` may mean, in minutes. Empty if it is
 * unknown.
 */
export function possibleOffsetsOf(zone = ''): readonly number[] {
  const [, sign, hours, minutes = '0'] = /^([+-])(\d\d):?([0-5]\d)?$/.exec(zone) ?? [];
  if (sign !== undefined) return [(sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes))];
  return OFFSETS_BY_ABBREVIATION[zone] ?? [];
}

/**
 * Returns the UTC offset of a time zone abbreviation or offset, in minutes. Prefers `logsOffset` if the
 * abbreviation is ambiguous, and falls back to it if the abbreviation is unknown.
 */
export function resolveOffsetMinutes(zone: string | undefined, logsOffset: number): number {
  const meanings = possibleOffsetsOf(zone);
  return meanings.includes(logsOffset) ? logsOffset : (meanings[0] ?? logsOffset);
}
