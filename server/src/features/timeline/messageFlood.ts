import { deviationsOf } from '../../facts/routine/deviations.ts';
import { type Flood, floodSignAt, measureFlood } from '../../facts/routine/flood.ts';
import { LogMessages } from '../../facts/routine/logMessages.ts';
import { countWholeLog } from '../../facts/routine/tables.ts';
import { hasMeasurements } from '../../log/format.ts';
import type { Span } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import { RATE } from '../../log/templates/periods.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** The files of one server, and one of their records with the message in question. */
export interface MessageInLog {
  readonly files: readonly DatedLog[];
  readonly record: LogRecord;
}

/** Measures the highest flood of a message in a span, if it has one. Rejects with an I/O error or the signal's reason. */
export async function highestFlood(
  found: readonly MessageInLog[],
  span: Span,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<Flood | undefined> {
  const isComparable = ({ files, record }: MessageInLog): boolean =>
    record.kind !== 'transaction' && !files.some(({ log }) => hasMeasurements(log.dialect));
  const counted = await mapConcurrently(found.filter(isComparable), 1, async ({ files, record }) => {
    const log = new LogMessages(await mapConcurrently(files, 1, (file) => countWholeLog(file, control)));
    return { log, message: log.find(record).message };
  });
  const outliers = counted.flatMap(({ log, message }) => {
    const deviation = message && deviationsOf(message).find(({ measure }) => measure === RATE);
    if (!deviation) return [];
    return deviation.outliers
      .filter(({ occurrence }) => occurrence.from <= span.to && span.from <= occurrence.to)
      .map((reading) => ({ log, message, deviation, reading }));
  });
  const [highest] = outliers.sort((a, b) => b.reading.value - a.reading.value);
  if (!highest) return undefined;
  const { addresses } = await snapshot.ensemble(control.signal);
  const sign = floodSignAt(highest.reading, highest.deviation, highest.message);
  const logs = [...new Set([highest.log, ...counted.map(({ log }) => log)])];
  return measureFlood(sign, logs, (id) => addresses.clientOf(id), control);
}
