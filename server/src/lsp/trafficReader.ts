import { t } from '#translate';
import type { Connection } from 'vscode-languageserver/node';
import { isSmallEnoughToAnalyse } from '../findings/clients/disruptions.ts';
import { findIncidents } from '../incidents/incidents.ts';
import type { FullScan, TrafficReader } from '../workspace/deferredTraffic.ts';
import { readServerLogs } from '../workspace/readServerLogs.ts';
import type { Background } from './background.ts';
import { type FollowUp, MAX_BACKGROUND_ANALYSIS_BYTES } from './followUp.ts';
import { ProgressBar } from './progressBar.ts';

/** The usual shares of extracting and of indexing in the whole reading. The analysis takes the rest. */
const SHARES = { extraction: 0.6, index: 0.25 };

/** Reads captures and tcpmon data after the first answers, under a progress bar that the user can cancel. */
export const trafficReader = (
  connection: Connection,
  background: Background,
  followUp: FollowUp,
): TrafficReader => ({
  async read(scan) {
    const bar = new ProgressBar(connection, t('Reading captures and tcpmon data'));
    const cancelled = new Promise((resolve) => bar.signal.addEventListener('abort', resolve));
    const reading = background.whenAnswered().then(() => analyse(scan, bar));
    // The next request meets the same error, and reports it.
    await Promise.race([reading.catch(() => undefined), cancelled]);
    bar.end();
    return bar.signal.aborted ? 'cancelled' : 'done';
  },
  wait: (reading) => background.whileWaiting(reading),
  onEnded: (uris) => void followUp.notify({ uris: [...uris], members: true }),
});

async function analyse(scan: FullScan, bar: ProgressBar): Promise<void> {
  const { signal } = bar;
  const snapshot = await scan({ signal, onProgress: (share) => bar.report(share * SHARES.extraction) });
  if (!isSmallEnoughToAnalyse(snapshot, MAX_BACKGROUND_ANALYSIS_BYTES)) return;
  await readServerLogs(snapshot, (share) => bar.report(SHARES.extraction + share * SHARES.index), signal);
  for (const ensemble of await snapshot.ensembles(signal)) await findIncidents(ensemble, { signal });
}
