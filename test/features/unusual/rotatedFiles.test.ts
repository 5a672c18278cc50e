import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { countLogs } from '../../../server/src/features/unusual/countLogs.ts';
import { findUnusual } from '../../../server/src/features/unusual/unusual.ts';
import { runPass } from '../../../server/src/files/passResults.ts';
import { PERIOD_BUDGET } from '../../../server/src/log/templates/table.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { randomFrom, wordFrom } from '../../support/noisyLogs.mjs';
import { snapshotIn } from '../allLogs/support.ts';

const FILES = 33;
const LINES_PER_FILE = 1_100;
const START = Date.parse('2026-03-02T00:00:00Z');
const PLANTED = new Map([
  [20_007, 'Flushed the queue in 9000 ms'],
  [30_003, 'Rebuilding the search index'],
]);
const STEADY = ['cache', 'pool', 'journal', 'socket', 'buffer', 'mailbox', 'outbox', 'queue'];

const random = randomFrom(1);
const users = [...new Set(Array.from({ length: 1_000 }, () => wordFrom(random)))];

/** Every other line names one of about 600 users. Each of them is rare in one file, but frequent in the whole log. */
function textAt(line: number): string {
  if (line % 2 === 1)
    return PLANTED.get(line) ?? `Flushed the ${STEADY[(line >> 1) % STEADY.length]} in ${20 + (line % 7)} ms`;
  const user = users[random(users.length)];
  return `Refused the user ${user} on port ${2 ** random(16)}`;
}

const lineAt = (line: number, text = textAt(line)): string =>
  `${new Date(START + 5_000 * line).toISOString()} INFO ${text}\n`;

const folder = new LogFolder(
  new Map(
    Array.from({ length: FILES }, (_, file) => [
      `shop/app.log.${FILES - file}`,
      Array.from({ length: LINES_PER_FILE }, (_line, line) => lineAt(file * LINES_PER_FILE + line)).join(''),
    ]),
  ),
);

describe('a log in many rotated files', () => {
  it('joins the values of a message in each file, and keeps fewer periods of each', async () => {
    const { logs } = await countLogs(await snapshotIn(folder), 'all', {});
    const [{ files, messages } = assert.fail('no log')] = logs;
    assert.equal(
      messages.reduce((sum, { count }) => sum + count, 0),
      FILES * LINES_PER_FILE,
    );
    for (const { table } of files) {
      const periods = table.templates.flatMap((template) => template.periods);
      assert.ok(table.templates.length <= STEADY.length + 2, `${table.templates.length} messages`);
      assert.ok(periods.length <= PERIOD_BUDGET / 16, `${periods.length} periods`);
    }
  });

  it('shows an outlier and a new message at their lines, and nothing else', async () => {
    const { rows } = await findUnusual(await snapshotIn(folder), { findings: [] });
    assert.deepEqual(
      rows.map(({ instant, lines }) => [(instant - START) / 5_000, lines[0]?.text]),
      [...PLANTED],
    );
  });

  it('keeps small families apart, and hundreds of different messages of one program', async () => {
    const texts = [
      ...users.slice(0, 20).map((name) => `Started the nightly job ${name}`),
      ...Array.from(
        { length: 600 },
        () => `disk driver: ${[1, 2, 3, 4].map(() => wordFrom(random)).join(' ')}`,
      ),
    ];
    const text = texts.map((message, line) => lineAt(line, message)).join('');
    const [log = assert.fail('no log')] = (await snapshotIn(new LogFolder({ 'app.log': text }))).otherLogs;
    const { templates, uncounted } = await runPass(log, 'templateTable', {}, { share: 1 / 64 });
    assert.deepEqual([templates.length, uncounted], [new Set(texts).size, 0]);
  });
});
