import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { SemanticTokenTypes } from 'vscode-languageserver-types';
import {
  allSemanticTokens,
  semanticTokenCapabilities,
  semanticTokens,
} from '../../../server/src/features/document/semanticTokens.ts';
import { detect } from '../../../server/src/formats/detect.ts';
import { type Colour, COLOUR_KINDS } from '../../../server/src/log/colour.ts';
import type { Dialect } from '../../../server/src/log/format.ts';
import type { LineSource } from '../../../server/src/log/lineSource.ts';
import { formats, type Format, grammarOf, root, tokenise } from '../../grammar/grammars.ts';
import { lineSource } from '../../support/hover.ts';
import { headOf } from '../../support/section.ts';

interface Manifest {
  readonly contributes: {
    readonly semanticTokenTypes: readonly { readonly id: string }[];
    readonly semanticTokenScopes: readonly { readonly scopes: Readonly<Record<string, readonly string[]>> }[];
    readonly configurationDefaults: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  };
}

const { contributes } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as Manifest;
const scopes: Readonly<Record<string, readonly string[]>> = contributes.semanticTokenScopes[0]?.scopes ?? {};
const OWN_TYPES = semanticTokenCapabilities(true).legend.tokenTypes;

/** Token kinds that depend on a parsed value. A TextMate grammar colours them as numbers, or not at all. */
const SEMANTIC_ONLY_KINDS = new Set<string>(['session', 'zxid', 'notable', 'severe']);

interface GrammarSpan {
  readonly start: number;
  readonly end: number;
  readonly scopes: readonly string[];
}

/**
 * Returns the spans that a grammar colours on each line, except those that look like plain text in every
 * theme.
 */
async function grammarColours(format: Format, text: string): Promise<GrammarSpan[][]> {
  const grammar = await grammarOf(format);
  return tokenise(grammar, text).map(({ tokens }) => {
    let at = 0;
    return tokens.flatMap((token) => {
      const start = at;
      at += token.text.length;
      const innermost = token.scopes.at(-1) ?? 'punctuation.';
      // An unknown level is in italics, in the colour of plain text.
      const plain = /^(?:punctuation\.|markup\.italic\.)/.test(innermost) || token.text.trim() === '';
      return plain ? [] : [{ start, end: at, scopes: token.scopes }];
    });
  });
}

const fixtures = (format: Format): string[] =>
  readdirSync(join(root, 'test/fixtures', format)).filter((name) => name.endsWith('.log'));

const read = (format: Format, name: string): string =>
  readFileSync(join(root, 'test/fixtures', format, name), 'utf8').replace(/\r?\n$/, '');

/** Returns the dialect of a text. For a fixture that mixes dialects, uses another fixture of its format. */
function dialectOf(text: string, format?: Format): Dialect {
  const others = format ? fixtures(format).map((name) => read(format, name)) : [];
  for (const candidate of [text, ...others]) {
    const found = detect(headOf(candidate));
    if (found?.dialect.colours) return found.dialect;
  }
  assert.fail('a log of ours with colours');
}

/** Whether a theme gives a semantic token the same colour as the grammar's span. */
const hasSameColour = ({ kind }: Colour, span: GrammarSpan): boolean =>
  (scopes[typeOf(kind)] ?? []).some((wanted) =>
    span.scopes.some((scope) => scope === wanted || scope.startsWith(`${wanted}.`)),
  );

const typeOf = (kind: string): string =>
  OWN_TYPES[COLOUR_KINDS.findIndex((candidate) => candidate === kind)] ?? '';

describe('the semantic tokens', () => {
  for (const format of formats) {
    for (const name of fixtures(format)) {
      it(`match the grammar: ${format}/${name}`, async () => {
        const text = read(format, name);
        const lines = text.split(/\r?\n/);
        const byGrammar = await grammarColours(format, text);
        const byEngine = dialectOf(text, format).colours!(lines);
        const differences: string[] = [];
        let spanCount = 0;
        lines.forEach((line, index) => {
          const colours = byEngine[index] ?? [];
          for (const part of byGrammar[index] ?? []) {
            spanCount++;
            const overlapping = colours.filter(({ start, end }) => start < part.end && end > part.start);
            const isSemanticOnly = overlapping.some(({ kind }) => SEMANTIC_ONLY_KINDS.has(kind));
            const whole =
              overlapping.length === 1 &&
              overlapping[0]!.start <= part.start &&
              overlapping[0]!.end >= part.end;
            if (isSemanticOnly || (whole && hasSameColour(overlapping[0]!, part))) continue;
            differences.push(
              `${index + 1}: "${line.slice(part.start, part.end)}" ${part.scopes.join(' ')} is ${overlapping.map(({ kind, start, end }) => `${kind} ${line.slice(start, end)}`).join(', ') || 'nothing'}`,
            );
          }
          for (const { start, end, kind } of colours) {
            const hasGrammarColour = (byGrammar[index] ?? []).some(
              (part) => part.start < end && part.end > start,
            );
            if (hasGrammarColour || SEMANTIC_ONLY_KINDS.has(kind) || line.slice(start, end).trim() === '')
              continue;
            differences.push(
              `${index + 1}: "${line.slice(start, end)}" is ${kind}, and nothing to the grammar`,
            );
          }
        });
        assert.deepEqual(differences, []);
        assert.ok(spanCount > lines.length, `${spanCount} parts`);
      });
    }
  }
});

describe('the semantic token types', () => {
  it('are declared for VS Code, each with scopes', () => {
    assert.deepEqual(
      contributes.semanticTokenTypes.map(({ id }) => id),
      OWN_TYPES,
    );
    assert.deepEqual(Object.keys(scopes), OWN_TYPES);
    for (const [type, typeScopes] of Object.entries(scopes)) assert.ok(typeScopes.length > 0, type);
  });

  it("are enabled regardless of the theme's semantic highlighting setting", () => {
    for (const id of formats) {
      const defaults = contributes.configurationDefaults[`[${id}]`];
      assert.equal(defaults?.['editor.semanticHighlighting.enabled'], true, id);
    }
  });

  it('are the standard LSP types for other editors, which may also request whole documents', () => {
    const { legend, full } = semanticTokenCapabilities(false);
    assert.equal(full, true);
    assert.equal(semanticTokenCapabilities(true).full, false);
    assert.deepEqual(
      legend.tokenTypes.filter((type) => !Object.values<string>(SemanticTokenTypes).includes(type)),
      [],
    );
  });
});

/** Decodes the semantic tokens of some lines as `line text: type`. */
async function tokensOf(text: string, from = 0, to = text.split('\n').length - 1): Promise<string[]> {
  const range = { start: { line: from, character: 0 }, end: { line: to, character: 0 } };
  const { data } = await semanticTokens(lineSource(text), dialectOf(text), { range, isOwnClient: true });
  const lines = text.split('\n');
  const all: string[] = [];
  let line = 0;
  let start = 0;
  for (let at = 0; at < data.length; at += 5) {
    const [deltaLine = 0, deltaStart = 0, length = 0, type = 0] = data.slice(at, at + 4);
    line += deltaLine;
    start = deltaLine > 0 ? deltaStart : start + deltaStart;
    all.push(`${line} ${lines[line]!.slice(start, start + length)}: ${OWN_TYPES[type] ?? ''}`);
  }
  return all;
}

const zookeeperLine = (message: string): string =>
  `2023-10-24 10:32:31,666 [myid:9] - WARN  [main:QuorumPeer@1000] - ${message}`;

describe('colouring a range of a log', () => {
  it('returns each token', async () => {
    const text = [zookeeperLine('LOOKING'), 'java.io.EOFException', '\tat a.B.c(B.java:1)'].join('\n');
    assert.deepEqual(await tokensOf(text), [
      '0 2023-10-24 10:32:31,666: logTimestamp',
      '0 myid: logKey',
      '0 9: logServer',
      '0 main: logThread',
      '0 QuorumPeer: logClass',
      '0 1000: logQuiet',
      '0 LOOKING: logKeyword',
      '1 java.io.EOFException: logException',
      '2 \tat a.B.c(B.java:1): logQuiet',
    ]);
  });

  it('leaves log levels to the TextMate grammar, as long as VS Code uses it', async () => {
    const line = zookeeperLine('LOOKING');
    const range = { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } };
    const source = (size: Partial<LineSource>): LineSource => ({ ...lineSource(line), ...size });
    const levels = async (size: Partial<LineSource>, isOwnClient = true): Promise<number> => {
      const { data } = await semanticTokens(source(size), dialectOf(line), { range, isOwnClient });
      return data.length / 5 - 7;
    };
    assert.equal(await levels({ length: 20 * 1024 * 1024, lineCount: 300_000 }), 0);
    assert.equal(await levels({ length: 20 * 1024 * 1024 + 1 }), 1);
    assert.equal(await levels({ lineCount: 300_001 }), 1);
    assert.equal(await levels({}, false), 1);
  });

  it('colours the levels of layouts that the grammar does not know', async () => {
    const text = 'zoo2_1  | 2023-05-17 03:14:07,903 [myid:2] - WARN  [main:QuorumPeer@1000] - LOOKING';
    assert.ok((await tokensOf(text)).includes('0 WARN: logWarning'));
  });

  it('reads no other lines of the document', async () => {
    const requestedLines: number[] = [];
    const text = Array.from({ length: 50_000 }, (_, index) => zookeeperLine(`x${index}`)).join('\n');
    const whole = lineSource(text);
    const source: LineSource = {
      lineCount: whole.lineCount,
      lines: (from, to) => {
        for (let line = from; line < to; line++) requestedLines.push(line);
        return whole.lines(from, to);
      },
    };
    const range = { start: { line: 40_000, character: 0 }, end: { line: 40_099, character: 5 } };
    const { data } = await semanticTokens(source, dialectOf(text), { range, isOwnClient: true });
    assert.deepEqual(
      [requestedLines[0], requestedLines.at(-1), requestedLines.length],
      [40_000, 40_099, 100],
    );
    assert.deepEqual(data.slice(0, 2), [40_000, 0]);
    assert.equal((await allSemanticTokens(source, dialectOf(text), { isOwnClient: false })).data.length, 0);
  });

  it('has the same tokens on each of many equal lines', async () => {
    const line = zookeeperLine('LOOKING');
    const ofFirst = await tokensOf(line);
    const numbers = [...Array(250).keys()];
    assert.deepEqual(
      await tokensOf(numbers.map(() => line).join('\n')),
      numbers.flatMap((number) => ofFirst.map((token) => token.replace(/^0/, String(number)))),
    );
  });

  it('accepts a range at or beyond the end of the document', async () => {
    const text = zookeeperLine('LOOKING');
    assert.equal((await tokensOf(text, 0, 900)).length, 7);
    assert.deepEqual(await tokensOf(text, 5, 900), []);
  });

  it('can be cancelled', async () => {
    const abort = new AbortController();
    abort.abort(new Error('no more'));
    const range = { start: { line: 0, character: 0 }, end: { line: 1, character: 0 } };
    const text = zookeeperLine('LOOKING');
    await assert.rejects(
      semanticTokens(lineSource(text), dialectOf(text), { range, isOwnClient: true, signal: abort.signal }),
      /no more/,
    );
  });
});

describe('semantic tokens that a grammar cannot find', () => {
  const typesOf = async (text: string, part: string): Promise<string[]> =>
    (await tokensOf(text)).flatMap((token) => {
      const [, found = '', type = ''] = /^\d+ (.*): (\w+)$/.exec(token) ?? [];
      return found === part ? [type] : [];
    });

  it('include decimal session ids', async () => {
    const text = zookeeperLine('Revalidating client: 144140987153317888, but 144140987153317889 is a number');
    assert.deepEqual(await typesOf(text, '144140987153317888'), ['logSession']);
    assert.deepEqual(await typesOf(text, '144140987153317889'), ['logNumber']);
  });

  it('include zxids without 0x and in decimal', async () => {
    for (const [message, zxid] of [
      ['NEWLEADER proposal has Zxid of 11100000003', '11100000003'],
      ['Current zxid 1172526071811 is <= 1172526071810 for create', '1172526071811'],
      ['Getting a diff from the leader 0x11100000003', '0x11100000003'],
    ] as const) {
      assert.deepEqual(await typesOf(zookeeperLine(message), zxid), ['logZxid'], message);
    }
  });

  it('include long pauses, but not GC phases or concurrent work', async () => {
    const pause = (ms: string): string =>
      `[1.000s][info][gc] GC(1) Pause Young (Normal) 10M->1M(20M) ${ms}ms`;
    assert.deepEqual(await typesOf(pause('199.999'), '199.999'), ['logDuration']);
    assert.deepEqual(await typesOf(pause('200.001'), '200.001ms'), ['logNotable']);
    assert.deepEqual(await typesOf(pause('2000.000'), '2000.000ms'), ['logSevere']);
    const legacy = '1.111: [Full GC (Ergonomics) 10K->1K(20K), 2.5100000 secs]';
    assert.deepEqual(await typesOf(legacy, '2.5100000 secs'), ['logSevere']);
    const phases = `${pause('1.000')}\n[1.000s][info][gc,phases] GC(1)   Evacuate: 2100.0ms\n[1.100s][info][gc] GC(2) Concurrent Cycle 2100.000ms`;
    assert.deepEqual(
      (await tokensOf(phases)).filter((token) => /Severe|Notable/.test(token)),
      [],
    );
  });

  it('include loss counters that rose since their previous sample', async () => {
    const line = (port: number, total: number, second: number): string =>
      `tcp,LocalAddr=10.255.0.143:2888,PeerAddr=10.255.0.141:${port},Hostname=node-9 RetransTotal=${total} ${second}`;
    const lines = [
      line(1, 3, 1698114690),
      line(2, 3, 1698114690),
      line(1, 4, 1698114691),
      line(2, 3, 1698114691),
    ];
    const text = lines.join('\n');
    assert.deepEqual(
      (await tokensOf(text)).filter((token) => token.endsWith('Notable')),
      ['2 4: logNotable'],
    );
  });
});
