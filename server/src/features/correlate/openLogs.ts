import { t } from '#translate';
import { emptyAnswer, toLogHits } from '../../correlation/logAnswer.ts';
import { withMembers } from '../../correlation/members.ts';
import type { CorrelationQuery } from '../../correlation/query.ts';
import { queryLog } from '../../correlation/queryLog.ts';
import { fileOf } from '../../files/partAt.ts';
import { instant } from '../../log/instant.ts';
import type { Correlation, LogHits } from '../../protocol/correlation.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/**
 * Fills in {@link Correlation.openLogs}, so that every open log lines up or says why not. `openUris` are the files in
 * the editor's tabs. Rejects with the signal's reason.
 */
export async function withOpenLogs(
  answer: Correlation,
  snapshot: Snapshot,
  openUris: readonly string[],
  { provisional, ...control }: TaskControl & Pick<CorrelationQuery, 'provisional'>,
): Promise<Correlation> {
  const { pivot, window, logs } = answer;
  const copies = snapshot.ensembleIfBuilt?.roster.copies;
  // The list may have only what a copy adds to its original.
  const listedWhole = logs.filter(({ uri }) => !copies?.has(uri));
  const missing = new Set(openUris);
  for (const { uri = '' } of [pivot, ...listedWhole]) missing.delete(fileOf(uri));
  if (missing.size === 0) return answer;

  const all = [...(await snapshot.datedLogs(control)), ...(await snapshot.dateOtherLogs())];
  const open = all.filter(({ log }) => missing.has(fileOf(log.uri)) && !log.dialect.describesState);
  const ownEnsemble = snapshot.forLog(pivot.uri);
  const isForeign = ({ log }: DatedLog): boolean =>
    ownEnsemble !== snapshot && ![snapshot, ownEnsemble].includes(snapshot.forLog(log.uri));
  const query: CorrelationQuery = {
    pivot: instant(pivot.instant),
    window: { from: instant(window.from), to: instant(window.to) },
    zone: pivot.zone.name,
    maxPerLog: snapshot.settings.maxPerLog,
    kinds: false,
    provisional,
  };
  const own = open.filter((dated) => !isForeign(dated));
  const queried = await mapConcurrently(own, 1, (dated) => queryLog(dated, query, control));
  const named = await withMembers({ ...answer, logs: queried }, snapshot.ensembleIfBuilt);
  const openLogs = [...named.logs, ...open.filter(isForeign).map((dated) => foreignLog(dated, snapshot))];
  return openLogs.length === 0 ? answer : { ...answer, openLogs };
}

/** Its time says nothing about the pivot's ensemble. */
function foreignLog(dated: DatedLog, snapshot: Snapshot): LogHits {
  const { ensembleName = '' } = snapshot.forLog(dated.log.uri);
  return toLogHits(dated, emptyAnswer('no-time', t('belongs to another ensemble ({0})', ensembleName)));
}
