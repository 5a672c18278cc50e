// Tells the sender what a zip has, and writes the private list of its names.
import { basename } from 'node:path';
import { t } from '#translate';
import { formatDataSize } from '../protocol/dataSize.ts';
import type { ShareSummary } from '../protocol/share.ts';
import { padToWidth } from '../protocol/textWidth.ts';
import { type Cuts, cutsText } from '../zookeeper/shareManifest.ts';
import type { NameKind } from './names/positions.ts';
import type { StandIns } from './names/standIns.ts';

export interface Outcome {
  readonly zipPath: string;
  readonly bytes: number;
  readonly findings: number;
  readonly differences: readonly string[];
  /** Whether the sender has corrected a clock or a server. */
  readonly hasCorrections: boolean;
  readonly leftOut: Cuts;
  readonly readable: readonly string[];
  /** Absent if the names were kept. */
  readonly names?: { readonly path: string; readonly standIns: StandIns } | undefined;
}

const MAX_LISTED = 8;

const COUNT_TEXTS: Readonly<Record<NameKind | 'address', (count: number) => string>> = {
  host: (count) => (count === 1 ? t('1 host name') : t('{0} host names', count)),
  domain: (count) => (count === 1 ? t('1 domain') : t('{0} domains', count)),
  address: (count) => (count === 1 ? t('1 address') : t('{0} addresses', count)),
  user: (count) => (count === 1 ? t('1 user') : t('{0} users', count)),
  namespace: (count) => (count === 1 ? t('1 namespace') : t('{0} namespaces', count)),
  subject: (count) => (count === 1 ? t('1 name in certificates') : t('{0} names in certificates', count)),
  znode: (count) => (count === 1 ? t('1 znode path') : t('{0} znode paths', count)),
};

/** Lists the rows of each kind that has any, with its count as a heading. */
function sectionsOf({ rows, addresses }: StandIns): { heading: string; rows: [string, string][] }[] {
  const byKind = Object.groupBy(rows, ({ kind }): string => kind);
  return Object.entries(COUNT_TEXTS).flatMap(([kind, countText]) => {
    const pairs = byKind[kind]?.map(({ original, standIn }): [string, string] => [original, standIn]);
    const own = kind === 'address' ? addresses.rows : (pairs ?? []);
    return own.length > 0 ? { heading: countText(own.length), rows: own } : [];
  });
}

function findingsText({ findings, differences }: Outcome): string {
  if (differences.length > 0) return t('Its findings differ from yours:');
  if (findings === 0) return t('It has no finding, like your logs.');
  return findings === 1 ? t('It gives the same finding.') : t('It gives the same {0} findings.', findings);
}

const listed = (items: readonly string[], moreText: (count: number) => string): string[] =>
  [
    ...items.slice(0, MAX_LISTED),
    ...(items.length > MAX_LISTED ? [moreText(items.length - MAX_LISTED)] : []),
  ].map((item) => `  ${item}`);

export function summaryOf(outcome: Outcome): Omit<ShareSummary, 'namesUri'> {
  const { zipPath, bytes, differences, leftOut, readable, names } = outcome;
  const cuts = cutsText(leftOut);
  const namesFile = basename(names?.path ?? '');
  const counts = names ? sectionsOf(names.standIns).map(({ heading }) => heading) : [];
  const replaced = counts.length > 0 ? counts.join(t(', ')) : t('nothing');
  return {
    headline: t(
      '{0} {1}',
      t('Wrote {0} ({1}).', basename(zipPath), formatDataSize(bytes)),
      findingsText(outcome),
    ),
    details: [
      ...listed(differences, (count) => t('and {0} more', count)),
      ...(differences.length > 0 && outcome.hasCorrections
        ? [t('Your time zones, clock offsets and assignments are not in the zip.')]
        : []),
      names
        ? t('Replaced: {0}. The list is in {1}: keep it to yourself.', replaced, namesFile)
        : t('Names and addresses were kept. Secrets are masked.'),
      ...(cuts === '' ? [] : [t('Left out: {0}.', cuts)]),
      ...(readable.length > 0 ? [t('Still readable, so check them:')] : []),
      ...listed(readable, (count) => t('and {0} more in {1}', count, namesFile)),
    ],
  };
}

const STAND_IN_COLUMN = 40;

/** Returns the text of the list of names. */
export function namesText(
  { zipPath, readable }: Pick<Outcome, 'zipPath' | 'readable'>,
  standIns: StandIns,
): string {
  const sections = sectionsOf(standIns).map(({ heading, rows }) => [
    heading,
    ...rows
      .map(([original, standIn]) => `  ${padToWidth(`${standIn} `, STAND_IN_COLUMN)} ${original}`)
      .sort(),
  ]);
  return [
    [
      t('The stand-ins in {0}, and what they replace. Keep this file to yourself.', basename(zipPath)),
      t(
        'A name that differs from one of these only in its numbers has the same stand-in, with those numbers.',
      ),
    ],
    ...sections,
    ...(readable.length > 0
      ? [[t('Still readable, so check them:'), ...readable.map((item) => `  ${item}`)]]
      : []),
  ]
    .map((lines) => `${lines.join('\n')}\n`)
    .join('\n');
}
