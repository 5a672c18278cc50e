import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { it } from 'node:test';
import * as fc from 'fast-check';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const LEADER = readFileSync('samples/recorded/incident/zk-5/zookeeper.log', 'utf8');
/** Server 4 drops out twice after this line. */
const CUT = LEADER.indexOf('2026-12-25 17:49:45,794');
const HEADER = /^(\S+) (\S+) \[myid:\d*\] - (\w+) +\[(.*?):(\w+)(?:\$\w+)*@\d+\] - (.*)/gm;
const PACKAGE = 'org.apache.zookeeper.server.quorum';

const LAYOUTS = {
  default: '$&',
  kafka: `[$1 $2] $3 $6 (${PACKAGE}.$5)`,
  hadoop: `$1 $2 $3 ${PACKAGE}.$5: $6`,
  logback: `$1 $2 [$4] $3  ${PACKAGE}.$5 - $6`,
  'level first': `$3 [$1 $2] ${PACKAGE}.$5: $6`,
};
type Layout = keyof typeof LAYOUTS;

const inLayout = (text: string, layout: Layout): string => text.replace(HEADER, LAYOUTS[layout]);
const filled = (line: string, bytes: number): string => line.repeat(Math.floor(bytes / line.length));
const probe = (time: string): string =>
  `2026-12-25 ${time},000 [myid:5] - INFO  [NIOWorkerThread-2:NIOServerCnxn@517] - Processing srvr command from /10.30.0.50:40164\n`;

interface Hiding {
  readonly layout: Layout;
  readonly bytes: number;
  /** The share of the other lines that come before the outage. */
  readonly place: number;
}

function inQuietLog({ layout, bytes, place }: Hiding, usual: Layout): string[] {
  return [
    inLayout(LEADER.slice(0, CUT), usual) + filled(inLayout(probe('17:49:00'), usual), bytes * place),
    inLayout(LEADER.slice(CUT), layout),
    filled(inLayout(probe('17:55:00'), usual), bytes * (1 - place)),
  ];
}

function inSyslog({ layout, bytes, place }: Hiding): string[] {
  const noise = (time: string): string =>
    `Dec 25 ${time} zk-5 nginx[77]: 10.0.0.7 GET /api/v1/items/7 200 upstream answered in 12 ms, cache miss\n`;
  let time = '';
  const lines = inLayout(LEADER, layout)
    .trimEnd()
    .split('\n')
    .map((line) => {
      time = /2026-12-25 (\S{8})/.exec(line)?.[1] ?? time;
      return `Dec 25 ${time} zk-5 zookeeper[123]: ${line}\n`;
    });
  return [
    filled(noise('17:40:00'), bytes * place),
    lines.join(''),
    filled(noise('17:55:00'), bytes * (1 - place)),
  ];
}

/** Asserts that the outages in the second of three parts are found, or that the answer names their lines. */
async function assertAccounted(name: string, parts: readonly string[]): Promise<void> {
  const { path } = new LogFolder({ [`zk-5/${name}`]: parts.join('') });
  const { out } = await runCli(['incidents', '.', '--json', '--no-cache'], { cwd: path });
  const { incidents, omissions = [] } = JSON.parse(out) as IncidentsAnswer;
  if (incidents.length >= 2) return;
  const [above = 0, count = 0] = parts.map((part) => part.split('\n').length - 1);
  const [, first, last = first] = /:(\d+)(?:-(\d+))?\b/.exec(omissions.join('\n')) ?? [];
  const isNamed = Number(first) > above && Number(last) <= above + count;
  assert.ok(
    isNamed,
    `${incidents.length} incidents, lines ${above + 1}-${above + count}: ${omissions.join(' ')}`,
  );
}

const layouts = fc.constantFrom(...(Object.keys(LAYOUTS) as Layout[]));
const hidings = fc.record({
  layout: layouts,
  bytes: fc.constantFrom(50e3, 80e3, 250e3, 1e6, 3e6, 6e6, 12e6, 20e6, 30e6),
  place: fc.nat(20).map((step) => step / 20),
});
const RUNS = { seed: 156, numRuns: 20, endOnFailure: true };

it('finds an outage anywhere in a quiet log, in any layout, or names its lines', () =>
  fc.assert(
    fc.property(hidings, layouts, (hiding, usual) =>
      assertAccounted('zookeeper.log', inQuietLog(hiding, usual)),
    ),
    RUNS,
  ));

it('finds a server anywhere in a syslog, in any layout, or names its lines', () =>
  fc.assert(
    fc.property(hidings, (hiding) => assertAccounted('syslog', inSyslog(hiding))),
    RUNS,
  ));
