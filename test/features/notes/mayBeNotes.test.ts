import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { mayBeNotes } from '../../../server/src/files/excerpts/notesLog.ts';
import { HEAD_BYTES } from '../../../server/src/formats/detect.ts';

const SYSLOG = 'Mar  2 10:00:00 zk-1 systemd[1]: Started the daily cleanup.\n'.repeat(2_000);
const headOf = (text: string): Buffer => Buffer.from(text).subarray(0, HEAD_BYTES);

describe('a syslog whose first line reads like a sentence', () => {
  it('is not searched for quoted logs, if it is long or named as one', () => {
    assert.equal(mayBeNotes('syslog.1', headOf(SYSLOG)), false);
    assert.equal(mayBeNotes('secure', headOf(SYSLOG.slice(0, 600))), false);
  });

  it('may be notes if somebody wrote above it or into it', () => {
    assert.equal(mayBeNotes('ticket.txt', headOf(`This is from the first host:\n\n${SYSLOG}`)), true);
    assert.equal(mayBeNotes('ticket.txt', headOf(SYSLOG.replace('\n', '\n\nAnd a day later:\n'))), true);
  });
});
