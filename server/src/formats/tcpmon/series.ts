import { stateName } from './currentNames.ts';
import { type Measurement, type Sample, tagValue } from './sample.ts';
import { unquoted } from './values.ts';

/** One value of a socket, interface or host that is tracked from second to second. */
export interface Series {
  readonly key: string;
  readonly measurement: Measurement;
  /**
   * The current field name. Empty for the series that tracks in which seconds the measurement was exported.
   */
  readonly field: string;
}

/** The most important fields of each measurement. All are counters, except State. */
const TRACKED: Readonly<Record<Measurement, ReadonlySet<string>>> = {
  tcp: new Set(['RetransTotal', 'State']),
  nic: new Set(['RxErrors', 'RxDropped', 'TxErrors']),
  net: new Set(
    (
      'TcpRetransSegs TcpTimeouts TcpLostRetransmit TcpSynRetrans TcpListenOverflows TcpListenDrops ' +
      'TcpAbortOnTimeout TcpEstabResets TcpBacklogDrop TcpMemoryPressures'
    ).split(' '),
  ),
};

/** The current names of all tracked fields. */
export const TRACKED_NAMES: readonly string[] = Object.values(TRACKED).flatMap((names) => [...names]);

/**
 * Returns the tracked value on a line: a state, or a counter as a BigInt, because the kernel counts in 64
 * bits.
 */
export function trackedValue(sample: Sample): { series: Series; value: bigint | string } | undefined {
  const { measurement } = sample;
  for (const { name: field, value } of sample.values) {
    if (!TRACKED[measurement].has(field)) continue;
    const owner = ownerOf(sample);
    if (owner === undefined) return undefined;
    // `join` creates a flat string. Concatenation would keep the whole line in memory.
    const series = { key: [...owner, field].join('\n'), measurement, field };
    if (field === 'State') return { series, value: stateName(unquoted(value)) };
    return /^\d+$/.test(value) ? { series, value: BigInt(value) } : undefined;
  }
  return undefined;
}

/** Returns the series that tracks in which seconds a host's measurement was exported. */
export const presenceSeries = (host: string, measurement: Measurement): Series => ({
  key: `${host}\n${measurement}\n`,
  measurement,
  field: '',
});

/**
 * Identifies the connection, interface or host of a sample. Undefined on damaged lines. The process is not
 * part of a connection's identity, because an orphaned socket loses its Process tag.
 */
export function ownerOf(sample: Sample): string[] | undefined {
  const { measurement, tags } = sample;
  const host = tagValue(sample, 'Hostname') ?? '';
  if (measurement === 'net') return tags.length > 0 ? [host] : undefined;
  const names = measurement === 'tcp' ? ['LocalAddr', 'PeerAddr'] : ['Name'];
  const values = names.map((name) => tagValue(sample, name));
  return values.every((value) => value !== undefined) ? [host, ...values] : undefined;
}
