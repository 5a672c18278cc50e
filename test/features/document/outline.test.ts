import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { DocumentSymbol } from 'vscode-languageserver-types';
import { documentSymbols } from '../../../server/src/features/document/documentSymbols.ts';
import { foldingRanges } from '../../../server/src/features/document/foldingRanges.ts';
import { gc } from '../../../server/src/formats/gc/index.ts';
import { tcpmon } from '../../../server/src/formats/tcpmon/index.ts';
import { zookeeper } from '../../../server/src/formats/zookeeper/index.ts';
import type { LogFormat } from '../../../server/src/log/format.ts';
import { lineSource } from '../../support/hover.ts';
import { dialectOf } from '../../support/section.ts';

/** Returns `line-line name` for each entry, with 1-based lines. Nested entries are indented. */
async function outline(format: LogFormat, text: string): Promise<string[]> {
  return formatSymbols(await documentSymbols(lineSource(text), dialectOf(format, text)));
}

function formatSymbols(symbols: readonly DocumentSymbol[], depth = 0): string[] {
  return symbols.flatMap(({ name, range, children = [] }) => [
    `${'  '.repeat(depth)}${range.start.line + 1}-${range.end.line + 1} ${name}`,
    ...formatSymbols(children, depth + 1),
  ]);
}

/** Returns `line-line` for each fold, with 1-based lines. */
async function folds(format: LogFormat, text: string): Promise<string[]> {
  const ranges = await foldingRanges(lineSource(text), dialectOf(format, text));
  return ranges.map(({ startLine, endLine }) => `${startLine + 1}-${endLine + 1}`);
}

const youngGc = (second: string): string =>
  `2023-10-25T09:34:${second}.761+0000: 3181.004: [GC (Allocation Failure) [PSYoungGen: 232448K->147728K(412160K)] 1461234K->1376394K(1640960K), 0.0120000 secs] [Times: user=0.04 sys=0.00, real=0.01 secs]`;
const fullGc =
  '2023-10-25T09:34:55.761+0000: 3181.004: [Full GC (Ergonomics) [PSYoungGen: 232448K->147728K(412160K)] [ParOldGen: 1228786K->1228665K(1228800K)] 1461234K->1376394K(1640960K), [Metaspace: 16501K->16501K(1064960K)], 1.1882767 secs] [Times: user=3.84 sys=0.30, real=1.19 secs]';

describe('the outline of a log', () => {
  it('lists Full GCs, each covering only its own line, and omits short pauses', async () => {
    const text = [
      youngGc('50'),
      fullGc,
      youngGc('57'),
      fullGc.replace('34:55', '34:59'),
      youngGc('59'),
      '',
    ].join('\n');
    assert.deepEqual(await outline(gc, text), [
      '2-2 Full GC (Ergonomics) 1.188 s',
      '4-4 Full GC (Ergonomics) 1.188 s',
    ]);
  });

  it('has the right line numbers in a log that is read in several batches', async () => {
    const quiet = Array.from({ length: 1_234 }, (_, index) => youngGc(String(10 + (index % 40))));
    const text = [...quiet, fullGc, ...quiet, fullGc, ...quiet].join('\n');
    assert.deepEqual(await outline(gc, text), [
      '1235-1235 Full GC (Ergonomics) 1.188 s',
      '2470-2470 Full GC (Ergonomics) 1.188 s',
    ]);
  });

  it('nests events under roles, and roles under process starts', async () => {
    const line = (className: string, message: string, level = 'INFO '): string =>
      `2023-10-24 10:32:31,666 [myid:9] - ${level} [main:${className}@1] - ${message}`;
    const text = [
      line('QuorumPeer', 'LOOKING'),
      line('QuorumPeer', 'FOLLOWING'),
      line('QuorumPeerConfig', 'Reading configuration from: /zoo.cfg'),
      line('QuorumPeer', 'LOOKING'),
      line('QuorumPeer', 'x'),
      line('QuorumPeer', 'FOLLOWING'),
      line('Follower', 'Exception when following the leader', 'WARN '),
      'java.io.EOFException',
      '\tat a.B.c(B.java:1)',
      line('QuorumPeer', 'PeerState set to LOOKING', 'WARN '),
      line('QuorumPeer', 'LOOKING'),
      line('QuorumPeerConfig', 'Reading configuration from: /zoo.cfg'),
      line('QuorumPeer', 'LOOKING'),
    ].join('\n');
    assert.deepEqual(await outline(zookeeper, text), [
      '1-1 Election started',
      '2-2 Became follower',
      '3-11 Server process started',
      '  4-5 Election started',
      '  6-10 Became follower',
      '    7-9 Leader lost · EOFException',
      '    10-10 Role lost',
      '  11-11 Election started',
      '12-13 Server process started',
      '  13-13 Election started',
    ]);
  });

  it("shows each entry's time as the log writes it", async () => {
    const times = async (format: LogFormat, text: string): Promise<unknown[]> =>
      (await documentSymbols(lineSource(text), dialectOf(format, text))).map(
        ({ detail }) => /^\d\d:\S+/.exec(detail ?? '')?.[0],
      );
    assert.deepEqual(await times(gc, fullGc.replace('+0000', '+0800')), ['09:34:55']);
    const message = '2023-10-24 10:32:31,666 [myid:9] - INFO  [main:QuorumPeer@1] - LOOKING';
    assert.deepEqual(await times(zookeeper, message), ['10:32:31']);
    const uptime = '[5.000s][info][gc] GC(1) Pause Full (Allocation Failure) 10M->2M(30M) 900.0ms';
    assert.deepEqual(await times(gc, uptime), [undefined]);
  });

  it('can be cancelled', async () => {
    const text = [youngGc('50'), fullGc].join('\n');
    const abort = new AbortController();
    abort.abort();
    await assert.rejects(documentSymbols(lineSource(text), dialectOf(gc, text), abort.signal), {
      name: 'AbortError',
    });
  });
});

describe('the folding ranges of a log', () => {
  it('cover multi-line records', async () => {
    const text = [
      '2023-10-24T07:01:13,084 [myid:] - ERROR [LearnerHandler-/10.255.0.141:33556:LearnerHandler@615] - Unexpected exception causing shutdown while sock still open',
      'java.net.SocketTimeoutException: Read timed out',
      '        at java.net.SocketInputStream.socketRead0(Native Method) ~[?:1.8.0_131]',
      '2023-10-24T07:01:13,085 [myid:] - WARN  [LearnerHandler-/10.255.0.141:33556:LearnerHandler@630] - ******* GOODBYE /10.255.0.141:33556 ********',
      '',
    ].join('\n');
    assert.deepEqual(await folds(zookeeper, text), ['1-3', '2-3']);
  });

  it('cover GC records that wrap over several lines', async () => {
    const wrapped = fullGc.replace(' [ParOldGen', '\n [ParOldGen');
    assert.deepEqual(await folds(gc, [youngGc('50'), wrapped, youngGc('57')].join('\n')), ['2-3']);
  });

  it('cover all lines of one second if timestamps are whole seconds', async () => {
    const line = (field: string, second: number): string =>
      `tcp,LocalAddr=10.255.0.143:2888,PeerAddr=10.255.0.141:41168,Hostname=a ${field} ${second}`;
    const text = [
      line('RecvQ=0', 1698114720),
      line('SendQ=0', 1698114720),
      line('RecvQ=0', 1698114721),
      line('SendQ=0', 1698114721),
      line('Cwnd=10', 1698114721),
      '',
    ].join('\n');
    assert.deepEqual(await folds(tcpmon, text), ['1-2', '3-5']);
  });
});
