import { t } from '#translate';
import type { ServerName } from '../../protocol/incidents.ts';
import type { Evidence } from '../evidence.ts';
import { serverName } from '../names.ts';
import { type Dropout, addressLineOf } from './dropouts.ts';
import type { LinkLine } from './linkLines.ts';

const MAX_LINES = 12;

/**
 * A line about a dropout, with the server that wrote it. An excerpt may mix the lines of several servers, so
 * the file does not identify the writer.
 */
export interface DropoutEvidence extends Evidence {
  readonly writer: Partial<ServerName>;
}

/** Selects the lines that show some dropouts (lost connections between leader and learner). */
export function dropoutEvidence(dropouts: readonly Dropout[]): DropoutEvidence[] {
  const perDropout = dropouts.length > 2 ? 1 : 2;
  // If there are very many, each learner's first dropout is enough.
  const firsts = [...Map.groupBy(dropouts, ({ myid }) => myid).values()].flatMap((serverDropouts) =>
    serverDropouts.slice(0, 1),
  );
  const selectedLines = (dropouts.length > MAX_LINES && firsts.length > 1 ? firsts : dropouts)
    .flatMap(({ leaderLines, learnerLines, rejoin }) => [
      ...leaderLines.slice(0, perDropout),
      ...learnerLines.slice(0, perDropout),
      ...(rejoin ? [rejoin] : []),
    ])
    .slice(0, MAX_LINES);
  return selectedLines.map((line) => ({
    uri: line.uri,
    line: line.line,
    title: lineTitle(line, dropouts),
    writer: {
      ...(line.node !== undefined && { node: line.node }),
      ...(line.writer !== undefined && { myid: line.writer }),
    },
  }));
}

function lineTitle(line: LinkLine, dropouts: readonly Dropout[]): string {
  const { side, kind, node } = line;
  const dropout = dropouts.find(
    ({ leaderLines, learnerLines }) => leaderLines.includes(line) || learnerLines.includes(line),
  );
  const learner = line.learner ?? dropout?.myid;
  const host = (dropout && addressLineOf(dropout))?.host ?? line.host;
  const name = serverName({
    myid: learner,
    node: (side === 'learner' ? node : undefined) ?? host ?? t('a follower or observer'),
  });
  if (side === 'leader') {
    if (kind === 'timeout') return t('the leader timed out waiting for {0}', name);
    if (kind === 'no-ack') return t('the leader got no acknowledgement from {0} in time', name);
    return kind === 'goodbye'
      ? t('the leader closed its connection to {0}', name)
      : t('the leader lost the connection to {0}', name);
  }
  if (kind === 'rejoined') return t('{0} rejoined', name);
  if (kind === 'connect-failed') return t('{0} could not connect to the leader', name);
  return kind === 'timeout'
    ? t('{0} timed out waiting for the leader', name)
    : t('{0} lost the connection to the leader', name);
}
