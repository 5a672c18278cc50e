import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { card, correlateLink, escapeMarkdown, inlineCode } from '../../server/src/output/markdownText.ts';
import { visibleText } from '../../server/src/protocol/visibleText.ts';
import { HIDDEN, HOSTILE, HOSTILE_LINES } from '../support/hostileText.mjs';
import { hoverProvider, LINK } from '../support/hover.ts';
import { gcLog } from '../support/lines.ts';
import { assertHarmless, htmlOf, visibleLines } from '../support/markdown.ts';
import { isValidFileName } from '../support/platform.ts';

/** Normalises a text for comparison: colour codes go, and control characters and runs of spaces become one space. */
const normalised = (text: string): string =>
  text
    // eslint-disable-next-line no-control-regex -- colour codes begin with ESC
    .replace(/\x1b\[\d+m/g, '')
    .replace(new RegExp(HIDDEN, 'gu'), ' ')
    .replace(/[\n\u00a0]/g, ' ')
    .replace(/ +/g, ' ')
    .trim();

const normalisedMarkdown = (markdown: string): string => normalised(visibleLines(markdown).join('\n'));

describe('log text in Markdown', () => {
  it('is shown literally', () => {
    for (const text of HOSTILE)
      for (const prefix of ['', 'before ', '1. ', '  ']) {
        const markdown = escapeMarkdown(prefix + text);
        assertHarmless(markdown);
        assert.equal(normalisedMarkdown(markdown), normalised(prefix + text));
        assert.doesNotMatch(htmlOf(markdown), /<(?!\/?p>)/, 'nothing but a paragraph');
      }
  });

  it('is shown literally as code', () => {
    for (const text of HOSTILE) {
      const markdown = inlineCode(text);
      assertHarmless(markdown);
      assert.equal(normalised(normalisedMarkdown(markdown)), normalised(text));
      if (normalised(text)) assert.match(htmlOf(`x ${markdown} y`), /^<p>x <code>[^]*<\/code> y<\/p>\n$/);
    }
  });

  it('cannot break out of its cell in a hover', () => {
    for (const text of HOSTILE) {
      const markdown = card(text, text, [[text, text]], [text]);
      assertHarmless(markdown);
      const html = htmlOf(markdown);
      assert.equal(html.match(/<td/g)?.length, 2, html);
      assert.ok((html.match(/<strong>/g)?.length ?? 0) <= 1, html);
    }
  });

  it('contains no invisible characters', () => {
    // Every character of the Basic Multilingual Plane, and the tags and variation selectors of plane 14.
    const codes = [...Array(0x10000).keys(), ...Array.from({ length: 0x1000 }, (_, at) => 0xe0000 + at)];
    const hidden = codes
      .map((code) => String.fromCodePoint(code))
      .filter((character) => HIDDEN.test(character));
    assert.deepEqual(
      hidden.filter(
        (character) => visibleText(character) !== ' ' && !VISIBLE_FORMAT_CHARACTERS.test(character),
      ),
      [],
    );
  });
});

/** Arabic and Syriac signs that Unicode classifies as format characters, although they are visible. */
const VISIBLE_FORMAT_CHARACTERS = /[\u0600-\u0605\u06dd\u070f\u0890\u0891\u08e2]/;

/** The number of positions hovered on each line. */
const POSITIONS_PER_LINE = 12;

describe('hovers on a malicious log', () => {
  const linesByField: Readonly<Record<string, (text: string) => string>> = {
    'a message': (text) =>
      `2023-10-24 10:32:31,666 [myid:9] - WARN  [main:QuorumPeer@1000] - session 0x2001776d0d90000 ${text}\n`,
    'a thread': (text) =>
      `2023-10-24 10:32:31,666 [myid:9] - WARN  [${text}:QuorumPeer@1000] - session 0x2001776d0d90000\n`,
    'the fields of a request': (text) =>
      `2023-10-24 10:32:31,666 [myid:${text}] - INFO  [main:PrepRequestProcessor@879] - Got user-level KeeperException when processing sessionid:0x2001776d0d90000 type:create cxid:0x1 zxid:0x1 txntype:-1 reqpath:/${text} Error Path:/${text} Error:KeeperErrorCode = NoNode for /${text}
2023-10-24 10:32:31,666 [myid:9] - INFO  [main:QuorumPeer@1000] - ${text}/10.0.0.1:2181 (n.state) n.state:${text} ${text}Exception: ${text}
java.io.IOException: ${text}
`,
    'a GC cause': (text) =>
      `[2023-10-24T10:32:32.666+0800][6.000s][info][gc] GC(2) Pause Young (${text}) 10M->2M(30M) 1.000ms
[2023-10-24T10:32:33.666+0800][7.000s][info][safepoint] Safepoint "${text}", Time since last: 1 ns, Reaching safepoint: 1 ns, Cleanup: 1 ns, At safepoint: 1 ns, Total: 3 ns
`,
    'tags of an export': (text) =>
      `tcp,LocalAddr=${text},PeerAddr=10.0.0.1:1,Hostname=${text},Process=cmd:${text};pid:1;fd:5 RetransTotal=1 1698114751
tcp,LocalAddr=10.0.0.1:1,PeerAddr=10.0.0.1:1,Hostname=a,Process=cmd:java;pid:1;fd:5 State="${text}" 1698114751
`,
  };

  for (const [field, linesOf] of Object.entries(linesByField)) {
    it(`are harmless with hostile text in ${field}`, async () => {
      const harmless = linesOf('10.0.0.1:1').repeat(100);
      const log = harmless + HOSTILE_LINES.map(linesOf).join('');
      const at = await hoverProvider(new Map([['node9/some.log', log]]), 'node9/some.log');
      const seen = new Set<string>();
      for (const [line, { length }] of log.split('\n').entries()) {
        if (line < harmless.split('\n').length) continue;
        for (let part = 0; part < POSITIONS_PER_LINE; part++)
          seen.add(
            at(line, Math.floor((part / POSITIONS_PER_LINE) * length))?.replace(`${LINK}?${line}`, LINK) ??
              '',
          );
      }
      for (const markdown of seen) assertHarmless(markdown, [LINK]);
      assert.ok(seen.size > 5, `${seen.size} hovers`);
    });
  }

  it("are harmless with hostile text in a GC log's name or in a setting", async () => {
    for (const text of HOSTILE_LINES.filter(isValidFileName)) {
      const files = new Map([
        ['node9/zookeeper.log', '2023-10-24 10:32:31,666 [myid:9] - WARN  [main:QuorumPeer@1000] - x\n'],
        [`node9/${text}`, gcLog('2023-10-24T10:32:31.666+0800')],
      ]);
      const hoverText = (await hoverProvider(files, 'node9/zookeeper.log'))(0, 0)!;
      assertHarmless(hoverText, [`${LINK}?0`]);
      assert.ok(normalisedMarkdown(hoverText).includes(normalised(text)), 'it is named');
      const zones = [
        { pattern: text, value: 'UTC' },
        { pattern: '*', value: 'UTC' },
      ];
      assertHarmless((await hoverProvider(files, 'node9/zookeeper.log', { zones }))(0, 0)!, [`${LINK}?0`]);
    }
  });
});

describe('the correlate link', () => {
  for (const uri of [
    'file:///c/node9/zookeeper.log',
    'file:///c/a(b)/c)d/![x]/zookeeper.log',
    "file:///c/it's/%28x%29%20y*/zookeeper.log",
    'untitled:Untitled-1',
  ]) {
    it(`points to the given line of ${uri}`, () => {
      const html = htmlOf(`[Correlate](${correlateLink(uri, 7)})`);
      const target = /^<p><a href="([^"]*)">Correlate<\/a><\/p>\n$/.exec(html)?.[1];
      assert.ok(target, html);
      const [command, query] = target.split('?');
      assert.equal(command, 'command:logLens.correlateAroundThisLine');
      assert.deepEqual(JSON.parse(decodeURIComponent(query!)), [{ uri, line: 7 }]);
      const decodedTwice = decodeURIComponent(decodeURIComponent(query!));
      assert.deepEqual(JSON.parse(decodedTwice), [{ uri, line: 7 }], 'as VS Code reads it');
    });
  }
});
