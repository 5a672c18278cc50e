import { t } from '#translate';
import { capitalised } from '../../facts/names.ts';
import { DEFAULT_MAX_BUFFER } from '../../files/znodes/summary.ts';
import { instant } from '../../log/instant.ts';
import { maskSecrets } from '../../log/secrets.ts';
import { formatMoment, offsetLabel } from '../../log/zone.ts';
import { type Cell, type CodeCell, linkedText, type OutputBlock } from '../../output/blocks.ts';
import { formatDataSize } from '../../protocol/dataSize.ts';
import { quoteLog } from '../../protocol/quoteLog.ts';
import { truncated } from '../../protocol/truncated.ts';
import { formatCount } from '../../protocol/units.ts';
import type { Subtree, ZnodeCopy, Znodes } from '../../protocol/znodes.ts';
import { namesOf, sameCopies, type DataSummary, verdictsOf } from './verdictTexts.ts';
import { noDataText } from './znodes.ts';

/** Further verdicts are listed without their differences. */
const MAX_DETAILED_VERDICTS = 3;
const MAX_PATH_LENGTH = 300;

export interface ZnodeStyle {
  readonly zone: string;
  readonly nameOf: (uri: string) => string;
  /** Some registries put whole URLs, with their passwords, into paths. */
  readonly masksSecrets?: boolean;
  /** Returns the link that opens a subtree. */
  readonly linkTo?: (path: string) => string;
  /** The index of the copy whose subtrees are listed. */
  readonly copy?: number | undefined;
}

export function pathText(path: string, { masksSecrets }: ZnodeStyle): string {
  const text = masksSecrets ? maskSecrets(path) : path;
  return truncated(text, MAX_PATH_LENGTH);
}

const pathCell = (path: string, style: ZnodeStyle): CodeCell => ({
  code: pathText(path, style),
  link: style.linkTo?.(path),
});

const numberCell = (count: number | undefined, format = formatCount): Cell => ({
  time: count === undefined ? '?' : format(count),
});

const warning = (text: string): OutputBlock => linkedText({ text: `⚠ ${text}`, isDoubt: true });

/** Returns the copy whose subtrees are listed. By default that is the one with the most znodes. */
export const listedCopy = ({ copies }: Znodes, { copy = -1 }: ZnodeStyle): ZnodeCopy | undefined =>
  copies[copy] ?? copies.toSorted((a, b) => (b.znodes ?? 0) - (a.znodes ?? 0))[0];

/** Lays out the doubts, the verdicts, the totals and the largest subtrees. */
export function znodeBlocks(answer: Znodes, style: ZnodeStyle): OutputBlock[] {
  const { path, copies, comparisons, notes } = answer;
  const listed = listedCopy(answer, style);
  if (!listed) return [...notes.map(warning), { text: noDataText() }];
  const quoted = quoteLog(pathText(path, style));
  const isAbsent = copies.every(({ znodes }) => znodes === 0);
  return [
    ...[...doubtTexts(copies), ...notes].map(warning),
    ...(isAbsent ? [{ text: t('No copy has the znode {0}.', quoted) }] : []),
    ...(path === '/' || isAbsent ? [] : [{ text: t('Only {0} and its descendants count here.', quoted) }]),
    ...(isAbsent ? [] : verdictsOf(answer)).flatMap((verdict, index) => [
      index === 0 ? { heading: verdict.text } : linkedText({ text: verdict.text }),
      ...(index < MAX_DETAILED_VERDICTS && !verdict.isLag ? differenceTable(verdict, style) : []),
    ]),
    ...(comparisons.some(({ uncommitted }) => uncommitted)
      ? [
          {
            text: t(
              'Rejoining discards such writes. If the other servers were restored from older data, the writes may have been committed, so keep that copy.',
            ),
          },
        ]
      : []),
    ...(comparisons.some(({ verdict, uncommitted }) => verdict === 'diverged' && !uncommitted)
      ? [{ text: t('Neither a higher zxid nor more znodes show which copy is right.') }]
      : []),
    { heading: t('Totals') },
    totalsTable(answer, style),
    ...copies.flatMap(({ name, logsUri }) =>
      logsUri === undefined ? [] : { text: t('Transaction logs of {0}: {1}', name, style.nameOf(logsUri)) },
    ),
    ...(listed.largest.length > 0
      ? [{ heading: t('Largest on {0}', listed.name) }, subtreeTable(listed.largest, style)]
      : []),
    ...listed.largest
      .filter(({ childListBytes }) => childListBytes > DEFAULT_MAX_BUFFER)
      .map((subtree) => ({
        text: `⚠ ${t(
          'The list of children of {0} takes {1}, which exceeds the default jute.maxbuffer.',
          quoteLog(pathText(subtree.path, style)),
          formatDataSize(subtree.childListBytes),
        )}`,
      })),
  ];
}

/** Words each doubt once, with the copies that it is about. */
const doubtTexts = (copies: readonly ZnodeCopy[]): string[] =>
  [...new Set(copies.flatMap(({ doubts }) => doubts))].map((doubt) => {
    const names = namesOf(copies.filter(({ doubts }) => doubts.includes(doubt)));
    return copies.length === 1 ? doubt : `${capitalised(names)} · ${doubt}`;
  });

function differenceTable({ differences }: DataSummary, style: ZnodeStyle): OutputBlock[] {
  const rows = differences.map(({ label, count, examples: [example] }) => [
    label,
    numberCell(count),
    example === undefined ? '' : pathCell(example, style),
  ]);
  return rows.length > 0 ? [{ columns: [t('Difference'), t('Znodes'), t('Example')], rows }] : [];
}

function totalsTable(answer: Znodes, { zone }: ZnodeStyle): OutputBlock {
  const figuresOf = ({ zxid, lastWrite, znodes, dataBytes, ephemerals }: ZnodeCopy): Cell[] => [
    zxid,
    lastWrite === undefined ? '?' : formatMoment(instant(lastWrite), zone).replace(/\.\d{3}/, ''),
    numberCell(znodes),
    numberCell(dataBytes, formatDataSize),
    numberCell(ephemerals),
  ];
  return {
    columns: [t('Copy of'), t('Last zxid'), t('Last write'), t('Znodes'), t('Data size'), t('Ephemeral')],
    rows: [...sameCopies(answer).values()]
      .flatMap((group) => [...Map.groupBy(group, (copy) => JSON.stringify(figuresOf(copy))).values()])
      .map((alike) => [namesOf(alike), ...alike.slice(0, 1).flatMap(figuresOf)]),
  };
}

export const subtreeTable = (subtrees: readonly Subtree[], style: ZnodeStyle): OutputBlock => ({
  columns: [t('Path'), t('Children'), t('Descendants'), t('Data size'), t('Contents created')],
  rows: subtrees.map((subtree) => [
    pathCell(subtree.path, style),
    numberCell(subtree.children),
    numberCell(subtree.descendants),
    numberCell(subtree.dataBytes, formatDataSize),
    createdText(subtree, style.zone),
  ]),
});

function createdText({ firstCreated, lastCreated }: Subtree, zone: string): string {
  if (firstCreated === undefined || lastCreated === undefined) return '';
  const minuteOf = (at: number): string => formatMoment(instant(at), zone).slice(0, 16);
  const from = minuteOf(firstCreated);
  const to = minuteOf(lastCreated);
  const span = from === to ? from : t('{0} to {1}', from, to.replace(from.slice(0, 11), ''));
  return `${span} ${offsetLabel(instant(lastCreated), zone)}`;
}

/** Lists the children of the path, and more of the znodes that differ. */
export function detailSections(answer: Znodes, style: ZnodeStyle): { title: string; table: OutputBlock }[] {
  const { children = [], childCount = 0, name = '' } = listedCopy(answer, style) ?? {};
  const childrenTitle =
    children.length < childCount
      ? t('Largest {0} of {1} children on {2}', children.length, formatCount(childCount), name)
      : t('Children on {0}', name);
  const differing = verdictsOf(answer).flatMap(({ text, differences }) => {
    const rows = differences.flatMap(({ label, count, examples }): Cell[][] => [
      ...examples.map((path) => [label, pathCell(path, style)]),
      ...(count > examples.length ? [[label, t('{0} more', formatCount(count - examples.length))]] : []),
    ]);
    const table = { columns: [t('Difference'), t('Path')], rows };
    return rows.length > 0 ? { title: `${t('More examples')} · ${text}`, table } : [];
  });
  return [
    ...(childCount > 0 ? [{ title: childrenTitle, table: subtreeTable(children, style) }] : []),
    ...differing,
  ];
}
