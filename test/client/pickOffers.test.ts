import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  pickLayout,
  type RankedRow,
  searchRows,
  withoutRepeatedChanges,
} from '../../client/src/views/pickLines.ts';
import { changesFold } from '../../client/src/views/pickOffers.ts';
import type { Correlation, HostChanges, Unusual } from '../../server/src/protocol/index.ts';

const AT = 1_000_000;
const SYSLOG = 'file:///syslog';
const lineAt = (line: number, deltaMs: number) => ({
  uri: SYSLOG,
  line,
  instant: AT + deltaMs,
  text: `line ${line}`,
});

const answerWith = (more: object): Correlation =>
  ({
    pivot: { uri: 'file:///app.log', line: 3, instant: AT, zone: { name: 'UTC', assumed: false } },
    scope: { name: 'workspace' },
    logs: [],
    highlights: [],
    still: [],
    ...more,
  }) as unknown as Correlation;

const STOP = 'sudo ops: systemctl stop krb5-kdc';
const CHANGES: HostChanges = {
  rows: [
    {
      instant: AT - 900_000,
      hosts: ['kdc1'],
      source: 'kdc1',
      text: STOP,
      count: 1,
      lines: [lineAt(7, -900_000)],
    },
  ],
  total: 1,
};
const beforeWith = (changes?: HostChanges): Unusual => ({
  rows: [],
  omitted: 0,
  records: 9,
  troubles: [],
  notes: [],
  ...(changes && { changes }),
});

const rowAt = (line: number, role?: RankedRow['role']): RankedRow => ({
  key: `${role} ${line}`,
  uri: SYSLOG,
  location: { line },
  ...(role && { role }),
});

describe('the changes in the pick', () => {
  it('have their host, command, distance and line', () => {
    const { text, note, lines } =
      changesFold(answerWith({ before: beforeWith(CHANGES) }), false) ?? assert.fail();
    assert.deepEqual([text, note], ['Changes on all hosts (1)', '']);
    assert.deepEqual(
      lines.map((line) => [line.source, line.text, line.deltaMs, line.line]),
      [['kdc1', STOP, -900_000, 7]],
    );
  });

  it('say if the logs were read only in part', () => {
    const before = beforeWith({ ...CHANGES, readMs: 1_800_000 });
    assert.match(changesFold(answerWith({ before }), false)?.note ?? '', /read only 30 min back/);
  });

  it('have no row if there are none, unless it was shown before that was known', () => {
    assert.equal(changesFold(answerWith({ before: beforeWith() }), false), undefined);
    assert.equal(changesFold(answerWith({}), true)?.note, 'still being read');
    assert.equal(changesFold(answerWith({ before: beforeWith() }), true)?.note, 'none found');
  });

  it('change no open line when they come late', () => {
    const keyLines = [1, 2, 3, 4, 5, 6, 7].map((line) => ({
      ...lineAt(line, -line),
      deltaMs: -line,
      title: '',
    }));
    const [waiting, ...late] = [undefined, beforeWith(), beforeWith(CHANGES)].map(
      (before) => pickLayout(answerWith({ keyLines, before }), true).lines,
    );
    assert.deepEqual(late, [waiting, waiting]);
  });

  it('are found by a host that their label only counts, and not twice', () => {
    const change = { ...rowAt(7, 'change'), label: '5 hosts', description: STOP, hosts: ['kdc1', 'kdc5'] };
    assert.deepEqual(searchRows([change], 'kdc5'), [change]);
    const rows = [rowAt(7, 'unusual'), rowAt(8, 'change')];
    assert.deepEqual(withoutRepeatedChanges([change, ...rows]), rows);
  });
});
