import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { convertJson, writeLog } from '../../server/src/files/exports/exportedLog.ts';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import type { Files } from '../support/diagnosis.ts';
import { EXPORTS, type LineEvent, lineEvents } from '../support/exports.ts';
import { LogFolder } from '../support/logFolder.ts';
import { filesOfRun } from '../support/recordedRuns.ts';
import { runCli } from '../support/terminal.ts';

const LOGS = filesOfRun('leaderCutOff');
const EVENTS = lineEvents(LOGS);

async function findingsOf(files: Files): Promise<string[]> {
  const { out } = await runCli(['incidents', new LogFolder(files).path, '--json', '--zone', 'UTC']);
  const { incidents, notes } = JSON.parse(out) as IncidentsAnswer;
  return [
    ...incidents.map(({ cause, from, to }) => `${cause.id} ${from} ${to}`),
    ...notes.filter((note) => note.includes('stack traces')),
  ];
}

describe('an export with an event and a level for each line gives the incidents of the logs', () => {
  const orders = {
    'oldest first': EVENTS,
    'newest first': EVENTS.toReversed(),
    'newest first, but in written order within a millisecond': EVENTS.toSorted((a, b) => b.ms - a.ms),
  };
  let expected: string[] | undefined;
  for (const [name, write] of Object.entries(EXPORTS))
    for (const [order, events] of Object.entries(orders))
      it(`${name}, ${order}`, async () =>
        assert.deepEqual(await findingsOf({ [name]: write(events) }), (expected ??= await findingsOf(LOGS))));

  it('or says that its stack traces are in no order', async () => {
    const events = EVENTS.toSorted((a, b) => a.ms - b.ms || (a.nanos % 3) - (b.nanos % 3));
    const findings = await findingsOf({ 'export.json': EXPORTS['export.json'](events) });
    assert.match(findings.join(), /some stack traces could not be matched to their messages/);
  });
});

describe('the lines of one millisecond', () => {
  const LINES = {
    info: '2023-10-24 10:32:31,000 INFO closing',
    warn: '2023-10-24 10:32:31,000 WARN lost',
    error: '2023-10-24 10:32:31,000 ERROR failed',
    exception: 'java.io.EOFException',
    shutdown: 'java.lang.Exception: shutdown Follower',
    frame: '\tat org.apache.Learner.read(Learner.java:1)',
  };
  type Name = keyof typeof LINES;

  async function converted(...names: Name[]): Promise<string> {
    const events = names.map((name): LineEvent => ({
      pod: 'zk-1',
      message: LINES[name],
      level: 'info',
      ms: 1_698_143_551_000,
      nanos: 0,
    }));
    const bytes = Buffer.from(EXPORTS['export.json'](events));
    let text = '';
    for await (const piece of writeLog(convertJson, bytes)) text += Buffer.from(piece).toString();
    return names.toSorted((a, b) => text.indexOf(LINES[a]) - text.indexOf(LINES[b])).join(' ');
  }

  it('put a stack trace below their only warning', async () =>
    assert.equal(await converted('info', 'exception', 'frame', 'warn'), 'info warn exception frame'));

  it('do not choose between two warnings', () =>
    assert.rejects(converted('error', 'info', 'exception', 'frame', 'warn'), /could not be matched/));

  it('keep a stack trace that was logged at level INFO', async () =>
    assert.equal(await converted('info', 'shutdown', 'frame', 'warn'), 'info shutdown frame warn'));

  it('may begin within a stack trace', async () =>
    assert.equal(await converted('frame', 'info', 'warn'), 'frame info warn'));
});
