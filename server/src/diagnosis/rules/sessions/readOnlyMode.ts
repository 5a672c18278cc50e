import { t } from '#translate';
import { addServerLogs, sendSrvrFromClient } from '../../../advice/clients.ts';
import { askForLogs } from '../../../advice/step.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { containerOfClient } from '../../../facts/containers/otherContainers.ts';
import { type ClientEvent, type ClientLog, clientsOf } from '../../../facts/sessions/clientLogs.ts';
import { FAILURES } from '../../../facts/sessions/episodes.ts';
import { periodsEndingAfter } from '../../../facts/state/roles/periods.ts';
import { CLOCK_TOLERANCE_MS } from '../../../log/tolerances.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import type { ProblemFinding } from '../../rule.ts';
import { clientProblem } from '../clientLog/clientProblem.ts';

/** A time in which a client was connected to a server in read-only mode. */
interface ReadOnlyPeriod {
  readonly start: ClientEvent;
  end?: ClientEvent;
}

/** Curator has a state for it. The Java and C clients and kazoo mark the line about their new connection. */
const showsReadOnly = ({ state, text }: ClientEvent): boolean =>
  state === 'READ_ONLY' || /\(READ-ONLY mode\)|state: CONNECTED_RO/.test(text);

const endsConnection = ({ kind, state }: ClientEvent): boolean =>
  state !== undefined || kind === 'established' || kind === 'closed' || FAILURES.has(kind);

function periodsOf({ events }: ClientLog): ReadOnlyPeriod[] {
  const periods: ReadOnlyPeriod[] = [];
  let open: ReadOnlyPeriod | undefined;
  for (const event of events) {
    if (showsReadOnly(event)) {
      if (!open) periods.push((open = { start: event }));
    } else if (open && endsConnection(event)) {
      open.end = event;
      open = undefined;
    }
  }
  return periods;
}

/** An incident reports the time in which a server's own log shows that mode. */
const isInServerLog = ({ start: { at } }: ReadOnlyPeriod, { servers }: Cluster): boolean =>
  servers.some((server) =>
    periodsEndingAfter(server, at - CLOCK_TOLERANCE_MS, at + CLOCK_TOLERANCE_MS).some(
      ({ role }) => role === 'read-only' || role === 'looking',
    ),
  );

/** Reports the clients that could only read, because their server had no quorum. */
export const findReadOnlyClients = (cluster: Cluster): ProblemFinding[] =>
  clientsOf(cluster).flatMap((client) => {
    const periods = periodsOf(client).filter((period) => !isInServerLog(period, cluster));
    const last = periods.at(-1);
    if (!last) return [];
    const starts = periods.map(({ start }) => start);
    const length = last.end
      ? t('The last such connection lasted {0}.', formatDuration(last.end.at - last.start.at))
      : t('The log does not show the end of that connection.');
    return clientProblem(client, starts, t('the client connected in read-only mode'), () => ({
      label: t('Read-only mode'),
      sentences: [
        t('The client could not write, because its server had no quorum and was in read-only mode.'),
        length,
      ],
      fix: () => [
        !last.end && sendSrvrFromClient(last.start.server, undefined, containerOfClient(client, cluster)),
        askForLogs(addServerLogs()),
      ],
    })).map((problem) => ({ ...problem, to: last.end?.at ?? client.span.to }));
  });
