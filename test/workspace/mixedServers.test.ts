import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { correlate } from '../../server/src/features/correlate/correlate.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { type Files, follows, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { openEditor } from '../support/testEditor.ts';
import { createWorkspace } from '../support/workspace.ts';

const UTC = { zones: [{ pattern: '*', value: 'UTC' }] };
const incidentsOf = async (files: Files): Promise<IncidentsAnswer> =>
  incidents(await createWorkspace(new LogFolder(files), UTC).snapshot());

const summary = ({ servers, incidents: found }: IncidentsAnswer): unknown[] => [
  servers,
  ...found.map(({ from, to, cause, first }) => [from, to, cause.id, first.myid]),
];

const logs = [1, 2, 3].map((myid) =>
  readFileSync(join(import.meta.dirname, `../fixtures/lateJoin/zk${myid}/zookeeper.log`), 'utf8'),
);
/** The records of all three servers in time order, each with its exception. */
const records = logs
  .flatMap((log, pod) =>
    log
      .trimEnd()
      .split(/\n(?=2026-)/)
      .map((text) => ({ text, pod, time: text.slice(0, 23) })),
  )
  .sort((a, b) => Date.parse(a.time.replace(',', '.')) - Date.parse(b.time.replace(',', '.')));
const mixed = records.map(({ text }) => `${text}\n`).join('');

const jsonExport = (fieldsOf: (pod: number) => object): string =>
  JSON.stringify(
    records.map(({ text, pod, time }) => ({
      timestamp: `${time.replace(' ', 'T').replace(',', '.')}Z`,
      ...fieldsOf(pod),
      message: text,
    })),
    undefined,
    1,
  );

describe('several servers in one file', () => {
  const separate = incidentsOf(
    Object.fromEntries(logs.map((log, index) => [`zk${index + 1}/zookeeper.log`, log])),
  );
  const forms: Readonly<Record<string, Files>> = {
    'without a prefix': { 'all.log': mixed },
    'if their logs were joined by cat': { 'all.log': logs.join('') },
    'if they were joined, and only thread names have the myid': {
      'all.log': logs.join('').replaceAll(/\[myid:\d+\]/g, '[myid:]'),
    },
    'despite a line that belongs to no server': {
      'all.log': `${mixed}2026-12-25 05:32:39,800 [myid:] - INFO  [main:QuorumPeerConfig@177] - Reading configuration from: 4.cfg\n`,
    },
    'with the newest line first': { 'all.txt': `${mixed.trimEnd().split('\n').reverse().join('\n')}\n` },
    'in an export without sources': { 'all.json': jsonExport(() => ({})) },
    'in an export that names only their shared hosts': {
      'all.json': jsonExport((pod) => ({ host: `worker${pod % 2}` })),
    },
    'in an export that names a host before the pod': {
      'all.json': jsonExport((pod) => ({
        host: { name: `shipper-${pod % 2}` },
        kubernetes: { pod: { name: `zk-${pod}` } },
      })),
    },
    'in an export that names virtual machines': {
      'all.json': jsonExport((pod) => ({ resource: { labels: { instance_id: `vm${pod}` } } })),
    },
  };
  for (const [title, files] of Object.entries(forms))
    it(`are separated ${title}`, async () => {
      assert.deepEqual(summary(await incidentsOf(files)), summary(await separate));
    });

  it('are identified from a line of the original file', async () => {
    const folder = new LogFolder({ 'all.log': mixed });
    const line = mixed.split('\n').findIndex((text) => text.includes('Severe unrecoverable error'));
    const { pivot } = await correlate(await createWorkspace(folder, UTC).snapshot(), {
      uri: folder.uri('all.log'),
      line,
      provisional: false,
    });
    assert.deepEqual([pivot.line, pivot.member?.myid], [line, 2]);
  });

  it('count once while a tab shows one of them', async () => {
    const folder = new LogFolder({ 'all.log': logs.join('') });
    const uri = `${folder.uri('all.log')}#server-2`;
    const workspace = createWorkspace(folder, UTC);
    workspace.update({ openUris: [uri] });
    const snapshot = await workspace.snapshot(uri);
    assert.equal(snapshot.logs.length, 3);
    assert.deepEqual(summary(await incidents(snapshot)), summary(await separate));
  });

  it('keep their hovers in the original file', async () => {
    const editor = await openEditor({ 'all.log': mixed });
    const text = await editor.hover('all.log', 0, '05:30:07');
    editor.client.dispose();
    assert.match(text, /2026-12-2\d/);
  });

  it('give no incidents, and say why, if too few lines show their server', async () => {
    const answer = await incidentsOf({ 'all.log': mixed.replaceAll(/\[myid:\d*\] /g, '') });
    assert.deepEqual(answer.incidents, []);
    assert.match(answer.notes.join('\n'), /all\.log contains logs from servers/);
  });

  it('are not assumed in the log of one server whose myid changed at a restart', async () => {
    const processRun = (myid: number, minute: number): string =>
      serverLog(
        myid,
        starts(`10:0${minute}:00`),
        follows(`10:0${minute}:02`),
        ...Array.from({ length: 40 }, (_, index) => runs(`10:0${minute}:${10 + index}`)),
      );
    const answer = await incidentsOf({
      'zookeeper.log': processRun(1, 0) + processRun(2, 1) + processRun(1, 2),
    });
    assert.equal(answer.servers, 1);
    assert.doesNotMatch(answer.notes.join('\n'), /contains logs from/);
  });
});
