import { t } from '#translate';
import { fitsRawSamples, withDataFilesAround } from '../../files/captures/dataFilesAround.ts';
import { orBackupUri } from '../../files/captures/dataFileUris.ts';
import type { Span } from '../../log/instant.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** This much raw data is merged in under half a second. */
const MAX_QUICK_BYTES = 64 << 10;

const isRaw = ({ log }: DatedLog): boolean => log.decoded?.samples !== undefined;
const fits = (logs: readonly DatedLog[]): boolean => fitsRawSamples(logs.map(({ log }) => log));

/** Returns the raw tcpmon data among some logs, if it would keep the others waiting. */
export function slowRawSamples(logs: readonly DatedLog[]): DatedLog[] {
  const raw = logs.filter(isRaw);
  return raw.reduce((sum, { log }) => sum + log.size, 0) > MAX_QUICK_BYTES ? raw : [];
}

export const isInRawSamples = ({ uri }: LineLocation, { logs }: Snapshot): boolean =>
  logs.some((log) => log.decoded?.samples && (log.uri === uri || log.uri === orBackupUri(uri)));

/**
 * Limits raw tcpmon data to what can be merged in seconds: all of it, the data files around a time, or none.
 * `notes` says what is missing. Rejects with the signal's reason.
 */
export async function limitRawSamples(
  logs: readonly DatedLog[],
  around: Span | undefined,
  control: TaskControl,
): Promise<{ readonly logs: readonly DatedLog[]; readonly notes: string[] }> {
  if (fits(logs)) return { logs, notes: [] };
  const near = around && (await withDataFilesAround(logs, around, control));
  if (near && fits(near))
    return {
      logs: near,
      notes: [t('Of the raw tcpmon data, only the data files around this time were read.')],
    };
  return {
    logs: logs.filter((dated) => !isRaw(dated)),
    notes: [t('The raw tcpmon data is too large to merge. Correlate and the timeline read it.')],
  };
}
