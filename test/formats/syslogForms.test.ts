import assert from 'node:assert/strict';
import { it } from 'node:test';
import { allLogs } from '../../server/src/features/allLogs/allLogs.ts';
import { genericLog } from '../../server/src/formats/timed/index.ts';
import { readSyslogLine } from '../../server/src/log/syslogHeader.ts';
import { snapshotIn } from '../features/allLogs/support.ts';
import { LogFolder } from '../support/logFolder.ts';
import { dialectOf, sectionOf } from '../support/section.ts';
import { convertSyslog, SYSLOG_FORMS } from '../support/syslogForms.ts';

const MESSAGES = [
  'db1 CRON[71]: (root) CMD (backup --full)',
  'db1 ansible-systemd: Invoked with name=shop2 state=restarted',
  'db1 shop[80]: ERROR order 17 failed',
];
const SYSLOG = MESSAGES.map((message, second) => `2026-03-02T10:00:0${second}+00:00 ${message}\n`).join('');

for (const form of SYSLOG_FORMS)
  it(`a message keeps its host, program and level: ${form}`, () => {
    const text = convertSyslog(SYSLOG, form);
    const records = dialectOf(genericLog, text).read(sectionOf(text));
    assert.deepEqual(
      records.map(({ message }) => message),
      MESSAGES,
    );
    assert.equal(records.at(-1)?.level, 'ERROR');
  });

it('a level and a logger are no host and program', () => {
  for (const level of ['INFO', 'ERR'])
    assert.equal(readSyslogLine(`2026-03-02T10:00:00Z ${level} shop: started`), undefined);
});

for (const [form, template] of [
  ['ISO', 'ansible-systemd: Invoked with name=… state=restarted'],
  ['RFC 5424', '<…>… CRON … - -  (root) CMD (backup --full)'],
  ['facility after the host', 'daemon.info shop[…]: ERROR order … failed'],
  ['journal JSON', 'ERROR order … failed'],
  ['journal export', '(root) CMD (backup --full)'],
] as const)
  it(`a filter that an earlier release stored still matches: ${form}`, async () => {
    const snapshot = await snapshotIn(new LogFolder({ 'db1/syslog': convertSyslog(SYSLOG, form) }));
    assert.equal((await allLogs(snapshot, { filter: { like: [template] } })).rows.length, 1);
    assert.equal((await allLogs(snapshot, { filter: { unlike: [template] } })).rows.length, 2);
  });
