import { t } from '#translate';
import { lacksRootCause } from '../diagnosis/traits.ts';
import { type Cluster, isAnonymous } from '../facts/cluster.ts';
import { serverName } from '../facts/names.ts';
import type { DiagnosedIncident } from './classify.ts';
import { mainCauseOf } from './mainCause.ts';

/** Says that the server at fault has no log, if the cause is open. An excerpt lacks most logs anyway. */
export function missingLogText(incident: DiagnosedIncident, { coverage }: Cluster): string | undefined {
  const { cause, outage } = mainCauseOf(incident);
  const { server } = outage;
  const isMissing = server.coverage === 'none' && !isAnonymous(server) && !coverage.isSparse;
  return isMissing && lacksRootCause(cause) ? t('The log of {0} is missing.', serverName(server)) : undefined;
}
