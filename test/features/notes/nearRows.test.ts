import assert from 'node:assert/strict';
import { describe, it, type TestContext } from 'node:test';
import { pickLayout } from '../../../client/src/views/pickLines.ts';
import { verdictRows } from '../../../client/src/views/pickVerdict.ts';
import type { Correlation } from '../../../server/src/protocol/correlation.ts';
import { layOutCorrelation } from '../../../server/src/protocol/correlationLayout.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { connectClient } from '../../support/lspClient.ts';
import { logText } from '../../support/pickRows.ts';
import { GOODBYE, LOST_LEADER, positionOf } from './notes.ts';

const FENCE = '```';

const excerpt = (host: string, line: string): string =>
  `${FENCE}\n[ops@${host} ~]$ grep WARN zookeeper.log\n${line}\n${FENCE}\n`;

/** Returns an excerpt in which server `myid` loses its leader on a given day of March 2024. */
const onDay = (myid: number, day: string): string =>
  excerpt(`zk-${myid}`, LOST_LEADER.replace('03-05', `03-${day}`).replace('myid=2', `myid=${myid}`));

const OTHER_DAYS = [onDay(4, '01'), onDay(5, '09'), onDay(6, '19')];

async function correlateIn(context: TestContext, excerpts: readonly string[]): Promise<Correlation> {
  const text = [excerpt('zk-c', GOODBYE), ...excerpts].join('\n');
  const folder = new LogFolder({ 'notes.md': text });
  const client = await connectClient({ folders: [folder] });
  context.after(() => client.dispose());
  const uri = folder.uri('notes.md');
  await client.connection.sendNotification('textDocument/didOpen', {
    textDocument: { uri, languageId: 'markdown', version: 1, text },
  });
  const { line } = positionOf(GOODBYE, text);
  return (await client.execute('logLens.correlate', { uri, line, provisional: false })) as Correlation;
}

describe('the Quick Pick rows of a correlation in Markdown notes', () => {
  it('list the excerpts that are close in time, with their line in the notes', async (context) => {
    const answer = await correlateIn(context, [excerpt('zk-b', LOST_LEADER), ...OTHER_DAYS]);
    assert.deepEqual(pickLayout(answer).otherEnds.map(logText), ['server 2  +268 ms  notes.md:8']);
  });

  it('fold the excerpts of other days', async (context) => {
    const answer = await correlateIn(context, [excerpt('zk-b', LOST_LEADER), ...OTHER_DAYS]);
    for (const { servers, logs, foldedLogs } of [pickLayout(answer), layOutCorrelation(answer)]) {
      assert.deepEqual(
        [...servers, ...logs].flatMap(({ log, line }) => (log ? line?.line : [])),
        [7],
      );
      assert.equal(foldedLogs.length, 3);
    }
  });

  it('do not doubt the finding in a row of their own', async (context) => {
    const answer = await correlateIn(context, [excerpt('zk-b', LOST_LEADER), ...OTHER_DAYS]);
    assert.equal(answer.state?.writes, 'unknown');
    assert.deepEqual(
      verdictRows(answer).map(({ key }) => key),
      ['incident'],
    );
  });

  it('include an excerpt hours away if an assumed time zone could explain the gap', async (context) => {
    const shifted = excerpt('zk-b', LOST_LEADER.replace('T09', 'T17'));
    const { servers } = pickLayout(await correlateIn(context, [shifted, ...OTHER_DAYS]));
    assert.match(servers.map(logText).join('\n'), /^server 2 .*8 h/m);
  });
});
