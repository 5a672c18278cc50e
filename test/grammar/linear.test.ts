import assert from 'node:assert/strict';
import { before, describe, it } from 'node:test';
import textmate, { type IGrammar } from 'vscode-textmate';
import { findSuperlinear } from '../support/steps.ts';
import { CountedEngine } from './countedEngine.ts';
import { engineCode, formats, grammarOf, type Format } from './grammars.ts';

/**
 * A log may contain a line of any length, and the editor's tokeniser runs on the UI thread. A rule that takes
 * quadratic time would freeze the window. Doubling a line may double the steps, but not quadruple them.
 */

const repeatedTexts: Record<string, string> = {
  '[': '[',
  ']': ']',
  '[]': '[]',
  '(': '(',
  '()': '()',
  '(()': '(()',
  '(a': '(a',
  '[a': '[a',
  'hex digits': '0123456789abcdef',
  '0x': '0x',
  'session 0x': 'session 0x',
  blanks: ' ',
  tabs: '\t',
  a: 'a',
  A: 'A',
  'a.': 'a.',
  'a/': 'a/',
  a$: 'a$',
  'A.a-': 'A.a-',
  digits: '1234567890',
  '1.': '1.',
  '1,': '1,',
  '1:': '1:',
  '1-': '1-',
  ':': ':',
  '::1': '::1',
  ':a': ':a',
  ':a@1': ':a@1',
  ':a@1]': ':a@1]',
  ':a@1][': ':a@1][',
  'K->': 'K->',
  '1K->': '1K->',
  '1K->2K(3K), ': '1K->2K(3K), ',
  '0.1 secs]': '0.1 secs]',
  ', 0.1 secs] ': ', 0.1 secs] ',
  ',a=b': ',a=b',
  ',Hostname=': ',Hostname=',
  ',Process=': ',Process=',
  ',LocalAddr=1': ',LocalAddr=1',
  'a=': 'a=',
  ' A=1': ' A=1',
  '=': '=',
  '"': '"',
  '"a ': '"a ',
  "'": "'",
  " 'a": " 'a",
  '/': '/',
  '/a': '/a',
  ' /:': ' /:',
  '-': '-',
  '- ': '- ',
  '#1: ': '#1: ',
  'at ': 'at ',
  Exception: 'Exception',
  'a.Error.': 'a.Error.',
  '[GC ': '[GC ',
  'GC(1)': 'GC(1)',
  'Pause ': 'Pause ',
  'Concurrent ': 'Concurrent ',
  'Safepoint "': 'Safepoint "',
  '-XX:': '-XX:',
  ' -XX:a=': ' -XX:a=',
  'real=0.1': 'real=0.1',
  'not ASCII': '上é🙂',
  mix: '[a(1.0x:/K->,b=c "\' ',
};

/** Line starts that lead the grammar into each of its rules. */
const prefixes: Record<Format, string[]> = {
  'zookeeper-log': [
    '',
    '2026-11-23 08:14:27,179 [myid:',
    '2026-11-23 08:14:27,179 [myid:2] - INFO  [',
    '2026-11-23T08:14:27,179 - WARN  [LearnerHandler-/10.0.0.1:1:Learner@1][',
    '2026-11-23 08:14:27,179 [myid:] - ERROR [main:o.a.z.Main@1] - session 0x1 ',
    '2026-11-23 08:14:27,179 INFO ',
    '\tat a.b',
    '2023-10-25T08:41:51.730+0000: 3.113: [GC (',
    '[7.885s][info][gc] GC(5) Pause Young ',
  ],
  'gc-log': [
    '',
    '2023-10-25T08:41:51.730+0000: 3.113: [GC (',
    '5.1: [Full GC [PSYoungGen: 1K->',
    '[7.885s][info][gc',
    '[7.885s][info][gc] GC(5) Pause Young ',
    'CommandLine flags: ',
  ],
  'tcpmon-export': [
    '',
    'tcp,LocalAddr=1.2.3.4:5,PeerAddr=',
    'net,Hostname=',
    'nic,Name=a,Hostname=b RxErrors=',
    'RetransTotal type=tcp,',
    'RetransTotal 1698114690 1 type=tcp ',
  ],
  'tcpmon-log': [
    '',
    '2023-10-17T14:50:48+08:00 INF github.com/zperf/tcpmon/cmd/export2.go:69 > ',
    '2023-10-17T14:50:48+08:00 WRN a.go:1 > m error="',
    '\u001b[90m2023-10-24T10:28:02Z\u001b[0m ',
    '{"level":"info","file":"',
    '{"level":"info"',
  ],
  'packet-capture': [
    '',
    '2026-12-18T00:50:09.109123Z ',
    '2026-12-18T00:50:09.109123Z 10.0.0.5:2888 > ',
    '2026-12-18T00:50:09.109123Z 10.0.0.5:2888 > 10.0.0.3:43002 [P.] length 20 win 501 ',
  ],
  'transaction-log': [
    '',
    '2023-10-24T02:32:24.118Z session 0x1 cxid 0x1 zxid 0x1 setData /',
    '2023-10-24T02:32:24.118Z session 0x1 cxid 0x1 zxid 0x1 multi ',
  ],
};
/**
 * Characters that rules require. Without them, the engine would reject a rule at once instead of searching.
 */
const requiredCharacters = ` ~"'=:;/@?] - )K->0x1ms secs] [Times Exception Error more Audit: zxid`;
/** Line ends: the required characters, and the endings that rules anchored with `$` need in order to match. */
const suffixes: Record<Format, string[]> = {
  'zookeeper-log': [requiredCharacters],
  'gc-log': [requiredCharacters, ' 1.5ms'],
  'tcpmon-export': [requiredCharacters, ' RetransTotal=1 1698114690'],
  'tcpmon-log': [requiredCharacters, '"}'],
  'packet-capture': [requiredCharacters],
  'transaction-log': [requiredCharacters, ', 12 bytes', ', 12 bytes, timeout 1 ms, wrong checksum'],
};

/**
 * Builds a line whose repeated part has this length. It uses whole repetitions, so that lines of all lengths
 * end in the same state.
 */
const lineOf = (prefix: string, repeated: string, suffix: string, length: number): string =>
  prefix + repeated.repeat(Math.floor(length / repeated.length)) + suffix;

const engine = new CountedEngine(engineCode());

/** Counts the engine's steps during `work`. */
function count(work: () => unknown): Map<string, number> {
  const before = engine.steps;
  work();
  return new Map([['expressions', engine.steps - before]]);
}

for (const format of formats) {
  describe(`${format}: steps grow no faster than the line`, () => {
    let grammar: IGrammar;
    before(async () => {
      grammar = await grammarOf(format, engine);
    });

    for (const prefix of prefixes[format]) {
      it(prefix === '' ? 'from the start of the line' : `after ${prefix}`, () => {
        // First a line with only the repeated text, then suffixes that keep rules busy to the end.
        for (const suffix of prefix === '' ? ['', ...suffixes[format]] : suffixes[format]) {
          for (const [name, repeated] of Object.entries(repeatedTexts)) {
            const read = (length: number): void => {
              const line = lineOf(prefix, repeated, suffix, length);
              const { tokens, stoppedEarly } = grammar.tokenizeLine(line, textmate.INITIAL);
              assert.equal(stoppedEarly, false);
              assert.ok(tokens.at(-1)!.endIndex >= line.length, `${name}: tokenised to its end`);
            };
            assert.deepEqual(
              findSuperlinear(read, { count, lengths: [1_000, 4_000, 16_000] }),
              [],
              `${name} ${suffix}`,
            );
          }
        }
      });
    }
  });
}
