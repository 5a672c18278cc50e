import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { type Answers, judgeAllLogs, judgeBrokersLogs } from '../../scripts/lab/kafka/judge.mjs';

const CUT = 'client-link/cut';
const truth = { at: 0, lost: ['mq1'], others: ['mq2', 'mq3'] };

const listing = (...ids: string[]): Pick<Answers, 'incidents'> => ({
  incidents: { incidents: [], problems: ids.map((id) => ({ cause: { id } })) },
});
const naming = (...names: string[]): Pick<Answers, 'sessions'> => ({
  sessions: { sessions: names.map((client) => ({ client })) },
});
const counting = (lost: string[], others: string[], writes = 'unknown'): Pick<Answers, 'correlation'> => ({
  correlation: { state: { writes, clients: { lost, others } } },
});
const right: Answers = {
  ...listing(CUT),
  ...naming('mq1 kafka', 'mq1 kafka', 'mq2 kafka', 'mq3 kafka', '10.77.0.100'),
  ...counting(['mq1 kafka'], ['mq3 kafka', 'mq2 kafka']),
};

type Case = readonly [name: string, change: Partial<Answers>, failures: string[]];

function check(judge: typeof judgeAllLogs, cases: readonly Case[]): void {
  for (const [name, change, failures] of cases)
    it(name, () => assert.deepEqual(judge({ ...right, ...change }, truth, { cause: CUT }), failures));
}

describe("the verdict on the brokers' logs, when one broker is cut off", () =>
  check(judgeBrokersLogs, [
    ['accepts the right answer', {}, []],
    ['accepts an unknown cause', listing('unknown/client-lost'), []],
    ['rejects another cause', listing('client-gc/pause'), ['client-gc/pause is a wrong cause']],
    ['rejects an all-clear', listing(), ['One fault gives 0 findings']],
    ['rejects a finding for each log', listing(CUT, CUT), ['One fault gives 2 findings']],
    [
      'rejects a client for each log',
      naming('mq1 server', 'mq1 controller', 'mq2', 'mq3'),
      ['3 brokers are the clients [mq1 server, mq1 controller, mq2, mq3]'],
    ],
    [
      'rejects the wrong broker',
      counting(['mq2'], ['mq1', 'mq3']),
      ['state.clients.lost is [mq2], not [mq1]', 'state.clients.others is [mq1, mq3], not [mq2, mq3]'],
    ],
    ['rejects a claim about the quorum', counting(['mq1'], ['mq2', 'mq3'], 'yes'), ['state.writes is "yes"']],
    ['needs the count', { correlation: { state: { writes: 'unknown' } } }, ['state.clients is missing']],
  ]));

describe('the verdict on all logs, when one broker is cut off', () =>
  check(judgeAllLogs, [
    ['accepts the right answer', { correlation: { state: { writes: 'yes' } } }, []],
    ['needs the cause', listing('unknown/session'), [`${CUT} is listed 0 times`]],
    ['rejects a repeat', listing(CUT, CUT), [`${CUT} is listed 2 times`]],
    ['rejects a lost quorum', { correlation: { state: { writes: 'no' } } }, ['state.writes is "no"']],
  ]));
