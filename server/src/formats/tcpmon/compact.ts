import { type Columns, type CompactContext, type CompactSpan, findColumns } from '../../log/compact.ts';
import { fieldOf } from './currentNames.ts';
import type { Parser } from './exportSyntax.ts';
import { type Measurement, type NameValue, type Sample, tagValue } from './sample.ts';
import { ownerOf } from './series.ts';

/** How far back the previous sample is looked for, in lines. A host with many sockets needs the later steps. */
const SEARCH_STEPS = [1_500, 6_000, 30_000];

/** The tags that say what was measured. */
const SUBJECT_TAGS: Readonly<Record<Measurement, readonly string[]>> = {
  tcp: ['LocalAddr', 'PeerAddr', 'Timer'],
  nic: ['Hostname', 'Name'],
  net: ['Hostname'],
};
const BEFORE_TAG_VALUE = /^\w+="?/;
/** An IPv4 address, also inside an IPv6 one. */
const IPV4 = /\d{1,3}(?:\.\d{1,3}){3}/;
/** The last number of an address, and its port. */
const ADDRESS_END = /[\da-f]{1,4}\]?[:_]\d{1,5}$/;
const PORT = /[:_]\d{1,5}$/;

/** How much of its subject a line keeps, and what separates its parts. */
interface Layout {
  readonly keptOfTag: (line: string, tag: NameValue) => KeptPart[];
  readonly afterTime: string;
  readonly beforeValue: string;
  readonly beforeIncrease: string;
}

const WIDE: Layout = { keptOfTag, afterTime: '  ', beforeValue: ' … ', beforeIncrease: '   ' };

/** Leaves half of 40 characters to the value: `14:42:08 …141:42652 RetransTotal=4 (+1)`. */
const narrowLayout = (hasSeveralHosts: boolean): Layout => ({
  keptOfTag(line, tag) {
    if (tag.name === 'LocalAddr' || (tag.name === 'Hostname' && !hasSeveralHosts)) return [];
    const value = valueColumns(line, tag);
    const end = tag.name === 'PeerAddr' ? findColumns(line, ADDRESS_END, value) : undefined;
    return [end ? { ...end, lead: '…', separator: ' …' } : { ...value, separator: ' ' }];
  },
  afterTime: ' ',
  beforeValue: ' ',
  beforeIncrease: ' ',
});

/** Reduces export lines to time, subject and values, and shows how each value changed. */
export function compactSamples(
  lines: readonly string[],
  { linesAbove, formatTime, isNarrow }: CompactContext,
  parser: () => Parser,
): CompactSpan[][] {
  const samples = parseWithEarlier(lines, linesAbove, parser);
  const shown = samples.slice(samples.length - lines.length);
  const bySeries = new Map(shown.flatMap((sample) => (sample ? [[seriesKey(sample), [] as Sample[]]] : [])));
  bySeries.delete(undefined);
  for (const sample of samples) if (sample) bySeries.get(seriesKey(sample))?.push(sample);
  // tcpmon does not always write its samples in time order.
  for (const series of bySeries.values()) series.sort((a, b) => a.stamp - b.stamp);
  const hosts = new Set(samples.flatMap((sample) => (sample && tagValue(sample, 'Hostname')) ?? []));
  const layout = isNarrow ? narrowLayout(hosts.size > 1) : WIDE;
  return lines.map((line, index) => {
    const sample = shown[index];
    if (!sample) return [];
    const previous = bySeries.get(seriesKey(sample))?.findLast(({ stamp }) => stamp < sample.stamp);
    return [
      { start: 0, end: 0, text: `${formatTime(sample.stamp)}${layout.afterTime}` },
      ...hiddenParts(line, sample, layout),
      ...sample.values.flatMap((pair) => markChange(pair, previous, layout)),
    ];
  });
}

/** Parses the lines together with enough earlier ones to include the whole previous sample. */
function parseWithEarlier(
  lines: readonly string[],
  linesAbove: CompactContext['linesAbove'],
  parser: () => Parser,
): (Sample | undefined)[] {
  let samples: (Sample | undefined)[] = [];
  for (const count of SEARCH_STEPS) {
    const above = linesAbove(count);
    samples = [...above, ...lines].map(parser());
    const stamps = new Set(samples.slice(0, above.length).flatMap((sample) => sample?.stamp ?? []));
    if (above.length < count || stamps.size > 2) break;
  }
  return samples;
}

const seriesKey = (sample: Sample): string | undefined =>
  ownerOf(sample)
    ?.concat(tagValue(sample, 'Timer') ?? '', sample.values[0]?.name ?? '')
    .join('\n');

const columnsOf = (pair: NameValue): Columns[] => (pair.valueRange ? [pair, pair.valueRange] : [pair]);

/** Hides everything but the subject and the values. A line with damaged tags stays whole. */
function hiddenParts(line: string, sample: Sample, layout: Layout): CompactSpan[] {
  if (!ownerOf(sample)) return [];
  const subject = sample.tags
    .filter(({ name, start, end }) => end > start && SUBJECT_TAGS[sample.measurement].includes(name))
    .flatMap((tag) => layout.keptOfTag(line, tag));
  const values = sample.values
    .flatMap(columnsOf)
    .map(({ start, end }) => ({ start, end, separator: layout.beforeValue }));
  const kept: KeptPart[] = [...subject, ...values, { start: line.length, end: line.length, separator: '' }];
  kept.sort((a, b) => a.start - b.start);
  return kept.flatMap(({ start: end, separator, lead = '' }, index) => {
    const start = kept[index - 1]?.end ?? 0;
    const isHidden = end - start > 1 || (end > start && separator === '');
    const text = index > 0 ? separator : lead;
    return isHidden ? [{ start, end, ...(text !== '' && { text }) }] : [];
  });
}

/** A part of a line that stays, and what is drawn in place of the text before it. */
interface KeptPart extends Columns {
  readonly separator: string;
  /** Drawn instead of the separator if this part is the first. */
  readonly lead?: string;
}

const valueColumns = (line: string, tag: NameValue): Columns => ({
  start: findColumns(line, BEFORE_TAG_VALUE, tag)?.end ?? tag.start,
  end: line[tag.end - 1] === '"' ? tag.end - 1 : tag.end,
});

/** Keeps the value of a tag. Of the host's own address that is only the port, so that half a window shows the values. */
function keptOfTag(line: string, tag: NameValue): KeptPart[] {
  const value = valueColumns(line, tag);
  const port = findColumns(line, PORT, value);
  if (tag.name === 'LocalAddr') return [{ ...(port ?? value), separator: ' ' }];
  if (tag.name !== 'PeerAddr') return [{ ...value, separator: ' ' }];
  const address = findColumns(line, IPV4, value);
  if (!address || !port) return [{ ...value, separator: ' → ' }];
  return [
    { ...address, separator: ' → ' },
    { ...port, separator: '' },
  ];
}

/** Dims a value that did not change, and adds the increase to a counter. */
function markChange(pair: NameValue, previous: Sample | undefined, layout: Layout): CompactSpan[] {
  const before = previous?.values.find(({ name }) => name === pair.name)?.value;
  if (!previous || before === undefined) return [];
  if (before === pair.value) return columnsOf(pair).map(({ start, end }) => ({ start, end, isDimmed: true }));
  const areCounts = [before, pair.value].every((value) => /^\d{1,20}$/.test(value));
  if (!areCounts || !fieldOf(previous.measurement, pair.name)?.isCounter) return [];
  const increase = BigInt(pair.value) - BigInt(before);
  const { end } = pair.valueRange ?? pair;
  return increase > 0n ? [{ start: end, end, text: `${layout.beforeIncrease}(+${increase})` }] : [];
}
