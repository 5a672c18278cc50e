import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { formats } from '../../server/src/formats/index.ts';
import type { Dialect, LogFormat } from '../../server/src/log/format.ts';
import { dialectOf } from '../support/section.ts';
import { expressionsIn, findSuperlinear, isSlow } from '../support/steps.ts';

/**
 * Checks that every log format parses a line in linear time. A line can have any length, and the language
 * server reads all logs on one thread, so a quadratic pattern would block every request.
 */

const FORMATS: readonly LogFormat[] = formats;

interface FormatInputs {
  /** One sample line for each dialect (variant) of the format, from which that dialect is detected. */
  readonly seeds: Readonly<Record<string, string>>;
  /** Line starts that lead a parser into each of its branches. */
  readonly prefixes: readonly string[];
  /** Line ends that make a parser read the whole line. */
  readonly suffixes: readonly string[];
  /**
   * The subset of `suffixes` to try on dialects after the first, if they share its parsers. Defaults to all.
   */
  readonly otherDialectSuffixes?: readonly string[];
}

const INPUTS: Readonly<Record<string, FormatInputs>> = {
  gc: {
    seeds: {
      legacy: '1.111: [GC (Allocation Failure) 10K->1K(20K), 0.0100000 secs]',
      unified: '[1.111s][info][gc] GC(0) Pause Full (System.gc()) 17M->4M(61M) 10.881ms',
      'without timestamps': '[GC (Allocation Failure) 10K->1K(20K), 0.0100000 secs]',
      'without decorators': 'GC(0) Pause Full (System.gc()) 17M->4M(61M) 10.881ms',
    },
    prefixes: [
      '',
      '1.111: ',
      '2023-10-25T08:41:51.730+0000: ',
      '1.111: [GC (',
      '1.111: [GC [PSYoungGen: 1K->',
      '1.111: [Full GC 0.1 ',
      '1.111: [Pause ',
      '1.111: [Concurrent mark (',
      '1.111: [CMS-concurrent-',
      '1.111: [GC 1K->1K(1K), 0.1 secs] [Times: user=',
      '1.111: Total time for which application threads were stopped: ',
      'GC(1) Pause Young ',
      '[1.111s][info][gc',
      '[1.111s][info][gc] GC(1) Pause Young ',
      '[1.111s][info][gc] GC(1) Pause Young (Normal) 1M->',
      '[1.111s][info][gc] GC(1) Concurrent ',
      '[1.111s][info][gc] GC(1) Garbage Collection 1M->',
      '[1.111s][info][gc,cpu] GC(1) User=',
      '[1.111s][info][safepoint] Safepoint "a", ',
    ],
    suffixes: ['', 'x', ' 1K->1K(1K), 0.1 secs]', ' 1M->1M(1M) 1.5ms', '] x'],
    otherDialectSuffixes: [' 1M->1M(1M) 1.5ms', '] x'],
  },
  zookeeper: {
    seeds: {
      'log4j 2': '2023-10-24T17:51:04,410 [myid:9] - WARN  [main:X@1] - hello',
      'log4j 1':
        '2026-11-23 08:14:27,179 [myid:2] - INFO  [main:QuorumPeerConfig@137] - Reading configuration',
    },
    prefixes: [
      '',
      '2026-11-23 08:14:27,179 [myid:',
      '2026-11-23 08:14:27,179 [myid:2] - INFO  [',
      '2023-10-24T17:51:04,410 [myid:9] - WARN  [main:X@1] - ',
      '2026-11-23 08:14:27,179 [myid:2] - ERROR [main:o.a.z.Main@1] - session 0x1 ',
      '2026-11-23 08:14:27,179 [myid:2] - ERROR [main:o.a.z.Main@1] - 0x1 session',
      '2026-11-23 08:14:27,179 [myid:2] - ERROR [main:o.a.z.Main@1] - 0x1 zxid',
      '2026-11-23 08:14:27,179 [myid:2] - INFO  [main:X@1] - Processed session termination for sessionid: 0x',
      '\tat a.b',
    ],
    suffixes: ['', 'x', ' 0x1 /10.0.0.1:2181', 'Exception: x'],
  },
  tcpmon: {
    seeds: {
      A: 'RxDropped type=nic,hostname=node-a,name=lo 1698114690 520',
      B: 'RxDropped 1698114690 520 type=nic hostname=node-a name=lo',
      C: 'nic,name=lo,hostname=node-a RxDropped=520 1698114690',
      D: 'nic,Name=lo,Hostname=node-a RxDropped=520 1698114690',
      D2: 'tcp,LocalAddr=a:1,PeerAddr=b:2,Hostname=node-a,Process="cmd=java,pid=1,fd=2" RetransTotal=1 1698114690',
      E: 'nic,Name="lo",Hostname="node-a" RxDropped=520 1698114690',
      F: 'tcp,LocalAddr=a:1,PeerAddr=b:2,Hostname=node-a,Process=cmd:java;pid:1;fd:2 RetransTotal=1 1698114690',
      L: 'nic,Hostname=node-a,Name=lo RxDropped=520u 1698114690000000000',
    },
    prefixes: [
      '',
      'tcp,LocalAddr=10.0.0.1:1,PeerAddr=',
      'net,Hostname=',
      'nic,Name=a,Hostname=b RxErrors=',
      'RetransTotal type=tcp,',
      'RetransTotal 1698114690 1 type=tcp ',
      'tcp,LocalAddr=a:1,PeerAddr=b:2,Hostname=c,Process=cmd:',
      'tcp,LocalAddr=a:1,PeerAddr=b:2,Hostname=c Timer="',
    ],
    suffixes: ['', ' RTT=1i 1698114711', ' RetransTotal=1 1698114690', '" 1698114690', ' x'],
    otherDialectSuffixes: [' RetransTotal=1 1698114690'],
  },
  'tcpmon-log': {
    seeds: {
      console:
        '2023-10-17T14:50:48+08:00 INF cmd/export2.go:69 > File exported with target time point file=tcpmon-dataf-197',
      coloured:
        '\u001b[90m2023-10-17T14:50:48+08:00\u001b[0m \u001b[32mINF\u001b[0m \u001b[1mcmd/export2.go:69\u001b[0m\u001b[36m >\u001b[0m Compressed \u001b[36mdst=\u001b[0mtcpmon-dataf-197',
      'JSON lines':
        '{"level":"info","file":"tcpmon-dataf-197","time":"2023-10-17T14:50:48+08:00","caller":"cmd/export2.go:69","message":"x"}',
    },
    prefixes: [
      '',
      'Oct 17 14:50:48 node ',
      '2023-10-17T14:50:48+08:00 INF ',
      '2023-10-17T14:50:48+08:00 WRN cmd/a.go:1 > ',
      '2023-10-17T14:50:48+08:00 WRN cmd/a.go:1 > Parse failed error="',
      '{"level":"info","',
      '{"level":"info","file":"',
    ],
    suffixes: ['', '"', ' a=1","time":"2023-10-17T14:50:48+08:00"}'],
    otherDialectSuffixes: ['"'],
  },
  capture: {
    seeds: {
      segment:
        '2026-12-18T00:50:09.109123Z 10.0.0.5:2888 > 10.0.0.3:43002 [P.] length 20 win 501 PING zxid 0x1 session 0x2',
    },
    prefixes: [
      '',
      '2026-12-18T00:50:09.109123Z ',
      '2026-12-18T00:50:09.109123Z 10.0.0.5:2888 > ',
      '2026-12-18T00:50:09.109123Z 10.0.0.5:2888 > 10.0.0.3:43002 [P.] length 20 win 501 ',
      '2026-12-18T00:50:09.109123Z 10.0.0.5:2888 > 10.0.0.3:43002 [P.] length 20 win 501 VOTE LOOKING ',
    ],
    suffixes: ['', 'x', ' zxid 0x1'],
  },
  'transaction-log': {
    seeds: {
      log: '2023-10-24T02:32:24.118Z session 0x1 cxid 0x1 zxid 0x700000002 create /brokers, 88 bytes',
      snapshot: 'snapshot of zxid 0x700000008, 2 sessions',
    },
    prefixes: [
      '',
      '2023-10-24T02:32:24.118Z session 0x1 cxid 0x1 zxid 0x1 ',
      '2023-10-24T02:32:24.118Z session 0x1 cxid 0x1 zxid 0x1 setData /',
    ],
    suffixes: ['', ', 12 bytes', ', 12 bytes, timeout 1 ms, wrong checksum'],
    otherDialectSuffixes: ['', ' sessions'],
  },
};

function inputsOf({ id }: LogFormat): FormatInputs {
  const inputs = INPUTS[id];
  if (!inputs) throw new Error(`no rows for ${id}`);
  return inputs;
}

/** The texts that are repeated to make long lines, by name. */
const REPEATED_TEXTS: Readonly<Record<string, string>> = {
  digits: '1234567890',
  blanks: ' ',
  tabs: '\t',
  '[': '[',
  ']': ']',
  '[]': '[]',
  '(': '(',
  '()': '()',
  '(()': '(()',
  '[GC ': '[GC ',
  '[GC 1K(2K) ': '[GC 1K(2K) ',
  '[CMS: ': '[CMS: ',
  '[0x': '[0x',
  '0x': '0x',
  a: 'a',
  'a ': 'a ',
  '1 ': '1 ',
  '1.': '1.',
  '1.111: ': '1.111: ',
  date: '2023-10-25T08:41:51.730+0000: ',
  '1K->': '1K->',
  '1K->2K(3K), ': '1K->2K(3K), ',
  ', 0.1 secs] ': ', 0.1 secs] ',
  'secs ': 'secs ',
  'Pause ': 'Pause ',
  'Reaching safepoint': 'Reaching safepoint: 1 ns, ',
  session: 'session ',
  'session + blanks': 'session     ',
  zxid: 'zxid ',
  'zxid + blanks': 'zxid     ',
  sid: 'sid=0x1 ',
  cmd: ';cmd:',
  tcp: 'tcp,LocalAddr=a,PeerAddr=b,Hostname=',
  timer: 'Timer=',
  'cmd=': ';cmd=',
  'a=': 'a=',
  ',a=b': ',a=b',
  '/a': '/a',
  'a/b.c()': 'a/b.c()',
  '\\"': '\\"',
  '"a":"b",': '"a":"b",',
  'a=1 ': 'a=1 ',
  'a="b" ': 'a="b" ',
  'ESC[0m': '\u001b[0m',
  'a=1 in colours': '\u001b[36ma=\u001b[0m1 ',
  ESC: '\u001b',
  '/1.1:1 ': '/1.1:1 ',
  'a.': 'a.',
  '"': '"',
  ':': ':',
  '-': '-',
};

/**
 * Builds a line whose repeated part has up to `length` characters. It uses whole repetitions, so that the
 * parser reaches the suffix in the same state at every length.
 */
const lineOf = (prefix: string, repeated: string, suffix: string, length: number): string =>
  prefix + repeated.repeat(Math.floor(length / repeated.length)) + suffix;

/** Runs everything that the server does with a line of a known dialect. */
function read(dialect: Dialect, seed: string, line: string): void {
  const bytes = Buffer.from(line);
  dialect.headerFinder().stampAt(bytes, 0, bytes.length);
  dialect.read({
    firstLine: 0,
    lines: [seed, line, seed],
    offsets: [0, seed.length + 1, seed.length + line.length + 2],
  });
  dialect.tokens([line], 0);
}

/** Reads a worst-case line of this length. */
type LineReader = (length: number) => void;

/**
 * Returns one function for each pair of repeated text and suffix. Each builds its line with this prefix, then
 * runs format detection and the dialects' parsers on it.
 */
function worstCaseReaders(format: LogFormat, prefix: string, ends: readonly string[]): LineReader[] {
  const { seeds, suffixes, otherDialectSuffixes = suffixes } = inputsOf(format);
  const [dialect, ...others] = Object.values(seeds).map((seed) => ({
    seed,
    dialect: dialectOf(format, seed),
  }));
  return ends.flatMap((suffix) =>
    Object.values(REPEATED_TEXTS).map((repeated) => (length) => {
      const line = lineOf(prefix, repeated, suffix, length);
      const { seed } = dialect!;
      format.recognise({ name: '', lines: [line, line, seed] });
      for (const variant of otherDialectSuffixes.includes(suffix) ? [dialect!, ...others] : [dialect!])
        read(variant.dialect, variant.seed, line);
    }),
  );
}

describe('quadratic time in deliberately slow code', () => {
  it('is detected in regular expressions', () => {
    const work = (): void => {
      /a+b/.exec('a');
      'a'.replace(/(?:a|b)*?c/, '').replace(/(?<=a.*)d/, '');
      /^a+b|a{1,400}c|a$/.test('a');
    };
    const slow = expressionsIn(work).filter(isSlow);
    assert.deepEqual(slow.map(String), ['/a+b/', '/(?:a|b)*?c/', '/(?<=a.*)d/']);
  });

  it('is detected in string searches', () => {
    const search = (text: string): unknown => Array.from(text, (_, at) => text.indexOf('b', at));
    assert.deepEqual(
      findSuperlinear((length) => search('a'.repeat(length))),
      ['a search for b'],
    );
  });

  it('is detected in loops', () => {
    const pairs = (text: string): number => {
      let same = 0;
      for (const character of text) for (const other of text) if (character === other) same++;
      return same;
    };
    const growing = findSuperlinear((length) => pairs('a'.repeat(length)));
    assert.match(growing.join(), /^pairs at /);
  });
});

for (const format of FORMATS) {
  describe(`${format.id}: takes no more than linear time`, () => {
    const { prefixes, suffixes } = inputsOf(format);

    it('in any regular expression', () => {
      const lines = prefixes.flatMap((prefix) => worstCaseReaders(format, prefix, suffixes.slice(0, 1)));
      const expressions = expressionsIn(() => {
        for (const read of lines) read(60);
      });
      assert.notEqual(expressions.length, 0);
      assert.deepEqual(expressions.filter(isSlow), []);
    });

    for (const prefix of prefixes) {
      it(prefix === '' ? 'from the start of the line' : `after ${prefix}`, () => {
        const lines = worstCaseReaders(format, prefix, suffixes);
        const readAll = (length: number): void => {
          for (const read of lines) read(length);
        };
        assert.deepEqual(findSuperlinear(readAll, { lengths: [4_000, 16_000] }), []);
      });
    }
  });
}
