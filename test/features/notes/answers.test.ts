import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { readAsNotes } from '../../../server/src/files/excerpts/notesLog.ts';
import { countAsyncSteps } from '../../support/steps.ts';

const DUMP = `SessionTracker dump:
Session Sets (1)/(500):
500 expire at Mon Mar 02 10:00:04 UTC 2026:
${'\t0x100000a2b3c0001\n'.repeat(500)}ephemeral nodes dump:
Sessions with Ephemerals (0):
`;
/** The Go client logs neither a level nor milliseconds. */
const LOG = `2026/03/02 10:00:01 authenticated: id=72057594037927937, timeout=4000
2026/03/02 10:00:09 recv loop terminated: err=EOF
`;

const read = (text: string): Promise<unknown> => readAsNotes('file:///dump.txt', '', text, 'file');

describe("a file that begins with a four-letter word's answer", () => {
  it('is not searched for quoted logs if that is all', async () => {
    const steps = await countAsyncSteps(async () => assert.equal(await read(DUMP), DUMP));
    const total = [...steps.values()].reduce((sum, count) => sum + count, 0);
    // The search takes about 600 steps a line.
    assert.ok(total < 100 * 500, `${total} steps`);
  });

  it('is read as notes if prose or a fence follows', async () => {
    for (const rest of [
      `After that, the application logged these lines:\n\n${LOG}`,
      `\`\`\`\n${LOG}\`\`\`\n`,
    ])
      assert.equal(typeof (await read(`${DUMP}\n${rest}`)), 'object');
  });
});
