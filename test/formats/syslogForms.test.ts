import assert from 'node:assert/strict';
import { it } from 'node:test';
import { genericLog } from '../../server/src/formats/timed/index.ts';
import { dialectOf, sectionOf } from '../support/section.ts';

const MESSAGE = '(root) CMD (backup --full)';
const journal = (second: number): Record<string, string> => ({
  __REALTIME_TIMESTAMP: `177244560${second}000000`,
  _HOSTNAME: 'db1',
  SYSLOG_IDENTIFIER: 'CRON',
  _PID: '71',
  MESSAGE,
});

const FORMS: Record<string, (second: number) => string> = {
  rsyslog: (second) => `2026-03-02T10:00:0${second}+00:00 db1 CRON[71]: ${MESSAGE}`,
  'RFC 5424': (second) => `<78>1 2026-03-02T10:00:0${second}+00:00 db1 CRON 71 - -  ${MESSAGE}`,
  'journalctl -o json': (second) => JSON.stringify(journal(second)),
  'journalctl -o export': (second) =>
    Object.entries({ __CURSOR: `s=${second}`, ...journal(second) })
      .map(([name, value]) => `${name}=${value}\n`)
      .join(''),
};

for (const [name, write] of Object.entries(FORMS))
  it(`a message from ${name} keeps its host and program`, () => {
    const text = [1, 2, 3].map(write).join('\n');
    const records = dialectOf(genericLog, text).read(sectionOf(text));
    assert.equal(records.at(-1)?.message, `db1 CRON[71]: ${MESSAGE}`);
  });
