// A correlation in a folder with two ensembles.
import {
  gcLogUntil,
  javaConnects,
  kafkaLog,
  SECOND_SESSION,
  serversWithSessions,
} from '../../support/clientLogs.ts';
import { correlateIn, type Question } from '../../support/correlateIn.ts';
import { ensemble, type Files } from '../../support/diagnosis.ts';
import { followerPauses, leaderFails, twoEnsembles } from '../../support/faults.ts';
import { timesOut } from '../../support/hostLogs.ts';
import { table } from '../../support/table.ts';

const firstWord = (text: string): string => text.split(' ')[0]!;

/** Lists the ensemble that each text begins with, and the logs with a GC verdict. */
async function ensemblesIn(question: Question): Promise<string> {
  const { answer, nameOf } = await correlateIn(question);
  const { incident, still = [], gc = [], logs, openLogs = [] } = answer;
  const parts = {
    finding: incident
      ? [incident.words, incident.verdict!.words, incident.verdict!.statements[0]!].map(firstWord)
      : [],
    pauses: still.map(({ words }) => firstWord(words)),
    'GC logs': gc.flatMap((verdict) => verdict.logs.map(nameOf)),
    logs: logs
      .map(({ uri, member }) => `${nameOf(uri).replace('/zookeeper.log', '')} ${member?.role ?? ''}`.trim())
      .sort(),
    open: openLogs.map(({ uri, landing, explanation }) => `${nameOf(uri)} ${landing} ${explanation}`),
  };
  return Object.entries(parts)
    .flatMap(([name, items]) => (items.length > 0 ? `${name}: ${items.join(', ')}` : []))
    .join('\n');
}

const pausing = { ...ensemble(), 'zk-1/gc.log': gcLogUntil('10:02:00').replace('20000.000', '900.000') };
const odd = { ...pausing, ...ensemble({ 2: ['10:02:00 WARN Plugin: <|>odd'] }) };

table('with two ensembles, a correlation', ensemblesIn, [
  [
    'around a time names the one with the finding, and has all roles',
    { files: twoEnsembles(leaderFails, ensemble()), time: '10:02:05' },
    `
finding: prod, prod, prod
logs: prod/zk-1 looking, prod/zk-2 looking, prod/zk-3 down, test/zk-1 following, test/zk-2 following, test/zk-3 leading`,
  ],
  [
    'around a time names the one with a pause',
    { files: twoEnsembles(ensemble(), pausing), time: '10:02:00' },
    `
pauses: test
GC logs: test/zk-1/gc.log
logs: prod/zk-1 following, prod/zk-2 following, prod/zk-3 leading, test/zk-1 following, test/zk-1/gc.log following, test/zk-2 following, test/zk-3 leading`,
  ],
  [
    "from a line has only that line's, and says so in another's open log",
    { files: twoEnsembles(odd, pausing), open: ['prod/zk-1/zookeeper.log', 'test/zk-1/zookeeper.log'] },
    `
pauses: server
GC logs: prod/zk-1/gc.log
logs: prod/zk-1 following, prod/zk-1/gc.log following, prod/zk-3 leading
open: test/zk-1/zookeeper.log no-time belongs to another ensemble (test)`,
  ],
]);

async function verdictIn(question: Question): Promise<string> {
  const { statements } = (await correlateIn(question)).answer.incident!.verdict!;
  return `${statements.filter((text) => text.startsWith('prod')).length} named, ${statements.length > 1 ? 'among several' : 'alone'}`;
}

table('the verdict names its ensemble', verdictIn, [
  ['once', { files: twoEnsembles(followerPauses, ensemble()), time: '10:01:55' }, '1 named, among several'],
  [
    'of the first, if both have a finding',
    { files: twoEnsembles(followerPauses, leaderFails), time: '10:02:01' },
    '1 named, among several',
  ],
]);

const withClients = (lines: string[]): Files => ({
  ...serversWithSessions(),
  'shop1/orders/orders.log': kafkaLog(javaConnects('10:01:00'), ...lines, '10:30:00 Idle'),
  'shop2/carts/carts.log': kafkaLog(javaConnects('10:03:00', SECOND_SESSION), '10:30:00 Idle'),
});

async function stateOfBoth(question: Question): Promise<string> {
  const { writes, clients } = (await correlateIn(question)).answer.state!;
  return `writes: ${writes}; ${clients ? `lost: ${clients.lost.join()}; others: ${clients.others.join()}` : 'no clients'}`;
}

table('the state of two ensembles', stateOfBoth, [
  [
    'has no clients without their logs',
    { files: twoEnsembles(ensemble(), ensemble()), time: '10:04:00' },
    'writes: yes; no clients',
  ],
  [
    'has what the clients of one saw, after the server logs',
    { files: twoEnsembles(withClients([timesOut('10:10:00', 4000)]), ensemble()), time: '10:10:00' },
    'writes: unknown; lost: orders on shop1; others: carts on shop2',
  ],
  [
    'names the clients that logged no loss',
    { files: twoEnsembles(withClients([]), ensemble()), time: '10:10:00' },
    'writes: unknown; lost: ; others: orders on shop1,carts on shop2',
  ],
]);
