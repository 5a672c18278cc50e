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
};

/**
 * Returns the UTC offsets that a time zone such as `CST` or `+08` may mean, in minutes. Empty if it is
 * unknown.
 */
export function possibleOffsetsOf(zone = ''): readonly number[] {
  const [, sign, hours, minutes = '0'] = /^([+-])(\d\d):?(\d\d)?$/.exec(zone) ?? [];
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
