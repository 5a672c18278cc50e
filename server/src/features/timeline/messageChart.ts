import { floodText } from '../../facts/routine/floodText.ts';
import { findLogOrDataFile } from '../../files/captures/dataFilesAround.ts';
import { isDecodedFormat } from '../../log/decodedFormats.ts';
import type { Span } from '../../log/instant.ts';
import { addTo } from '../../log/lists.ts';
import type { Chart, ChartedMessage } from '../../protocol/charts.ts';
import { joinCovered } from '../../protocol/coverage.ts';
import { packTimes } from '../../protocol/packedTimes.ts';
import { visibleText } from '../../protocol/visibleText.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { maskerOf } from '../../workspace/masker.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { mergedRecords } from '../allLogs/mergedRecords.ts';
import { mainQuantity, type Quantity } from '../allLogs/quantities.ts';
import { withFilter } from '../allLogs/recordFilter.ts';
import { allDatedLogs, mergeSources } from '../allLogs/sources.ts';
import { timeOfLog } from './axis.ts';
import { highestFlood, type MessageInLog } from './messageFlood.ts';

/** A server with more records of the message is named as too large. */
const MAX_POINTS = 200_000;

/** Draws the records with one template: their number if it varies, or else how many there are. */
export async function messageChart(
  { template, uri }: ChartedMessage,
  span: Span,
  snapshot: Snapshot,
  { signal }: TaskControl,
): Promise<Chart> {
  const { sources: all } = await mergeSources(snapshot, { signal });
  const formatOf = (source: DatedLog | undefined): string => source?.log.recognition.format.id ?? '';
  const nodeOf = ({ node, log }: DatedLog): string => node ?? snapshot.nameOf(log.uri);
  const datedLogs = await allDatedLogs(snapshot, { signal });
  const format = formatOf(findLogOrDataFile(datedLogs, uri));
  // Decoding is slow, and another format cannot have the message.
  const sources = all.filter((source) => formatOf(source) === format || !isDecodedFormat(formatOf(source)));
  const points = new Map<string, { at: number; quantity: Quantity | undefined }[]>();
  const merged = new Set(sources.map(({ log }) => log.uri));
  const tooLarge = datedLogs.filter(
    (dated) => dated.log.decoded?.samples && formatOf(dated) === format && !merged.has(dated.log.uri),
  );
  const leftOut = new Set(tooLarge.map(nodeOf));
  const examples = new Map<string, MessageInLog>();
  for (const [node, logs] of Map.groupBy(sources, nodeOf))
    await withFilter({ like: [template] }, logs, snapshot, async (filter) => {
      const onUnreadable = (): void => void leftOut.add(node);
      for await (const batch of mergedRecords(logs, span, filter, { signal, onUnreadable })) {
        for (const { at, record } of batch) addTo(points, node, { at, quantity: mainQuantity(record) });
        const [first] = batch;
        if (first && !examples.has(node))
          examples.set(node, {
            files: logs.filter((log) => formatOf(log) === formatOf(first.source)),
            record: first.record,
          });
        if (filter.counts.kept <= MAX_POINTS) continue;
        leftOut.add(node);
        points.delete(node);
        return;
      }
    });
  const quantities = [...points.values()].flat().map(({ quantity }) => quantity);
  const unit = quantities[0]?.unit ?? '';
  const flood = await highestFlood([...examples.values()], span, snapshot, { signal }).catch(() =>
    signal?.throwIfAborted(),
  );
  const isConstant =
    quantities.length > 1 && quantities.every((other) => other?.value === quantities[0]?.value);
  const isSum =
    Boolean(flood?.leader ?? flood?.spread) ||
    isConstant ||
    quantities.some((other) => other?.unit !== unit) ||
    quantities.every((other) => other?.value === 0);
  const alike = sources.filter((source) => formatOf(source) === format);
  return {
    name: visibleText(template),
    template,
    unit: isSum ? 'times' : unit,
    isSum,
    ...(flood && isSum && { remark: visibleText(maskerOf(snapshot)(floodText(flood))) }),
    lines: [...points].map(([node, ofNode]) => ({
      node,
      times: packTimes(
        ofNode.map(({ at }) => at),
        span.from,
      ),
      values: ofNode.map(({ quantity }) => (isSum ? 1 : (quantity?.value ?? 0))),
    })),
    covered: [...Map.groupBy(alike, nodeOf)].flatMap(([node, logs]) =>
      joinCovered(logs.flatMap((log) => timeOfLog(log, log.timeIndex))).map((range) => ({ ...range, node })),
    ),
    leftOut: [...leftOut],
  };
}
