import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { detect } from '../../../server/src/formats/detect.ts';
import { formats } from '../../../server/src/formats/index.ts';
import { headOf } from '../../support/section.ts';

/**
 * The kinds of token that a reader may want explained.
 *
 * These are excluded, because a hover could add nothing:
 * - plain words, and numbers without a unit, such as `Expected: 7`
 * - durations below a second and sizes below 1024 bytes in an unknown message
 * - stack frames
 * - the word `type`, which is on every line of tcpmon's earliest exports
 * - lines outside any record: those before the first record, progress bars and truncated lines
 */
const EXPLAINABLE = {
  'numbers with a unit':
    /(?<![\w.$/-])\d+(?:\.\d+)? ?(?:ms|MS|secs?|seconds|s|us|ns|[KMG]B?|bytes)(?![\w.])/g,
  'hexadecimal numbers': /(?<![\w.$-])0x[0-9a-f]+(?!\w)/gi,
  addresses: /(?<![\w.])\/?(?:\d{1,3}\.){3}\d{1,3}:\d+(?!\w)/g,
  'classes of the program': /(?<![\w$])[A-Z][\w$]+@\d+/g,
  exceptions: /(?<![\w.$])(?:[\w$]+\.)*[\w$]+(?:Exception|Error)(?![\w$])/g,
  'names of fields': /(?<![\w./$-])(?!type=)[A-Za-z][\w.]*(?==)|\bn\.\w+|KeeperErrorCode/g,
} as const;

const STACK_FRAME = /^\s*(?:at [\w$.<>/@-]+\(|\.\.\. \d+ )|^\s+\S+\.go:\d+/;

/** Whether a duration or size is small enough to read without converting its unit. */
const isSmall = (word: string): boolean => {
  const match = /^(\d+(?:\.\d+)?) ?(ms|MS|us|ns|bytes|B)$/.exec(word);
  return match !== null && Number(match[1]) < (/^m/i.test(match[2]!) ? 1000 : 1024);
};

const FIXTURES = join(import.meta.dirname, '../../fixtures');

/** This fixture has deliberately broken lines and lines of other formats, so it is not counted. */
const DAMAGED_FIXTURE = 'torn-and-mixed.log';

interface Coverage {
  all: number;
  missed: string[];
}

function measureCoverage(folder: string): Map<string, Coverage> {
  const counts = new Map<string, Coverage>();
  for (const name of readdirSync(join(FIXTURES, folder)).filter((file) => /\.(?:log|txt)$/.test(file))) {
    if (name === DAMAGED_FIXTURE) continue;
    const text = readFileSync(join(FIXTURES, folder, name), 'utf8');
    const dialect = detect(headOf(text))?.dialect;
    if (!dialect) continue;
    const lines = text.replace(/\r?\n$/, '').split(/\r?\n/);
    for (const { line: first, endLine } of dialect.read({
      firstLine: 0,
      lines,
      offsets: lines.map(() => 0),
    })) {
      const recordLines = lines.slice(first, endLine + 1);
      recordLines.forEach((line, index) => {
        if (STACK_FRAME.test(line)) return;
        const tokens = dialect.tokens(recordLines, index, first);
        for (const [kind, pattern] of Object.entries(EXPLAINABLE)) {
          const counted = counts.get(kind) ?? { all: 0, missed: [] };
          counts.set(kind, counted);
          for (const { 0: word, index: at } of line.matchAll(pattern)) {
            const hasHover = tokens.some(({ start, end }) => start <= at && at < end);
            if (!hasHover && isSmall(word)) continue;
            counted.all++;
            if (!hasHover) counted.missed.push(`${name}:${first + index + 1} ${word}`);
          }
        }
      });
    }
  }
  return counts;
}

/** The minimum percentage of `EXPLAINABLE` tokens that have a hover, over all fixtures of a format. */
const MIN_PERCENT: Readonly<Record<string, number>> = { zookeeper: 98, gc: 95, tcpmon: 95, 'tcpmon-log': 95 };

describe('hover coverage of the tokens that need an explanation', () => {
  for (const { id, languageId } of formats) {
    const minPercent = MIN_PERCENT[id] ?? 95;
    it(`is at least ${minPercent} % for ${id}`, (context) => {
      let all = 0;
      const missed: string[] = [];
      for (const folder of new Set([id, languageId])) {
        for (const [kind, counted] of measureCoverage(folder)) {
          all += counted.all;
          missed.push(...counted.missed.map((word) => `${kind}: ${word}`));
        }
      }
      const share = (100 * (all - missed.length)) / all;
      context.diagnostic(`${share.toFixed(1)} % of ${all}`);
      assert.ok(all > 20, `${all} words`);
      assert.ok(share >= minPercent, `${share.toFixed(1)} % of ${all}; no hover for\n${missed.join('\n')}`);
    });
  }
});
