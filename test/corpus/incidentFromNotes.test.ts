import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import {
  LEADER,
  LEARNER,
  SOCKET,
  RETRANSMITTED,
  unixSeconds,
  incidentFolder,
  correlateSecondTimeout,
  retransmissions,
} from '../correlation/retransmissionWindowHelpers.ts';
import { dataPath } from './dataFolder.ts';

const CORPUS = dataPath('corpus/tcpmon');

function checkRetransmissions(answer: Correlation): void {
  const lines = retransmissions(answer);
  assert.deepEqual(
    lines.map(({ instant }) => instant / 1000),
    RETRANSMITTED.map(unixSeconds),
  );
  assert.ok(lines.every(({ text }) => text.includes(`RetransTotal +1`) && text.includes(SOCKET)));
}

describe("the TCP retransmissions before the timeout at 10:32:31.666 in an operator's real notes", () => {
  for (const kind of ['db', 'exports'] as const)
    it(`is also found from tcpmon’s own ${kind === 'db' ? 'data files' : 'exports'}, of both ends`, async () => {
      const folder = incidentFolder();
      for (const host of [LEADER, LEARNER]) {
        if (kind === 'db') cpSync(join(CORPUS, 'db', host), folder.at(`${host}/db`), { recursive: true });
        else
          folder.write(`${host}/${host}.txt`, readFileSync(join(CORPUS, 'exports', `${host}.txt`), 'utf8'));
      }
      checkRetransmissions(await correlateSecondTimeout(folder));
    });
});
