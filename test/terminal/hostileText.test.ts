import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { describe, it } from 'node:test';
import { layOut } from '../../client/src/views/allLogs/layout.ts';
import type { MergedLog } from '../../server/src/protocol/merged.ts';
import { requests } from '../../server/src/lsp/requests.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { bundleRequests, requests as ourRequests } from '../../server/src/protocol/requests.ts';
import type { EditorPage, PageSubject } from '../../server/src/protocol/page.ts';
import { incident } from '../support/ensemble.ts';
import { HIDDEN, HOSTILE_LINES } from '../support/hostileText.mjs';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';
import { assertHarmless } from '../support/markdown.ts';
import { IS_WINDOWS, isValidFileName } from '../support/platform.ts';
import { runCli } from '../support/terminal.ts';

const names = HOSTILE_LINES.filter((text) => text.trim() !== '')
  .map((text) => text.replace(/[/\0]/g, '').slice(0, 60))
  .filter((name) => !IS_WINDOWS || isValidFileName(name));

const warnings = HOSTILE_LINES.map(
  (text) =>
    `2023-10-24 10:32:31,650 [myid:9] - WARN  [${text}:QuorumPeer@1000] - session 0x2001776d0d90000 ${text}
java.io.IOException: ${text}
\tat ${text}
2023-10-24 10:32:31,655 [myid:9] - ERROR [main:NIOServerCnxnFactory@1000] - Thread Thread[${text},5,main] died
java.lang.OutOfMemoryError: ${text}
`,
).join('');
const pauses = HOSTILE_LINES.map(
  (text, index) =>
    `[2023-10-24T10:32:31.666+0800][${index + 5}.000s][info][gc] GC(${index}) Pause Full (${text}) 10M->2M(30M) ${12_000 + index}.000ms\n`,
).join('');
const exported = HOSTILE_LINES.map(
  (text) =>
    `tcp,LocalAddr=10.255.0.141:41168,PeerAddr=10.255.0.143:2888,Hostname=${text},Process=cmd:${text};pid:1;fd:5 RetransTotal=1 1698114751\n`,
).join('');
const syslog = {
  'node8/syslog': HOSTILE_LINES.map(
    (text, index) =>
      `2023-10-24T10:31:${10 + index}.100+08:00 node8 sudo: ops : PWD=/ ; USER=root ; COMMAND=/usr/bin/echo ${text}\n`,
  ).join(''),
};
const notes = HOSTILE_LINES.map((text) => `[root@node-43 10:31:36 ~]$ systemctl restart ${text}\n`).join('');

/**
 * An incident in which the leader loses its follower, with hostile text in the logs, folder names and notes.
 */
const files = {
  ...incident,
  'node9/zookeeper.log': incident['node9/zookeeper.log'].replace(/^.*GOODBYE/m, (line) => warnings + line),
  'node8/log/gc.log': pauses,
  'node8/tcpmon-export.txt': exported,
  ...syslog,
  'node8/changes.md': `# 2023-10-24 +08:00\n\n\`\`\`\n${notes}\`\`\`\n`,
  ...Object.fromEntries(
    names.map((name, index) => [`node9/${name}/gc.log`, pauses.split('\n')[index] ?? '']),
  ),
};
const folder = new LogFolder(files);
const AT = '2023-10-24T10:32:31.666+08:00';
const TO = '2023-10-24T10:40:00+08:00';

/** Asserts that the text has no invisible or control characters, apart from line breaks. */
function assertVisible(text: string, what: string): void {
  const [line = ''] = text.split('\n').filter((row) => HIDDEN.test(row));
  assert.equal(line, '', `${what}: ${JSON.stringify(line)}`);
}

/** The HTML elements that our own pages use. None of them can run code or load anything. */
const ALLOWED_ELEMENTS = new Set(
  'html head meta title style body h1 h2 h3 p span br ul ol li pre details summary figure table thead tbody tr th td code svg defs pattern g rect line path circle polygon text tspan'.split(
    ' ',
  ),
);

function assertPlainPage(html: string): void {
  const body = html.replace(/<style>[^<]*<\/style>/, '');
  for (const [element, name = ''] of body.matchAll(/<\/?([a-z][\w:-]*)[^>]*>/gi)) {
    assert.ok(ALLOWED_ELEMENTS.has(name.toLowerCase()), element);
    assert.doesNotMatch(element.replace(/"[^"]*"/g, '""'), /\s(?:on\w+|src|href|xlink:href)\b/i, element);
  }
}

describe('hostile log text stays harmless in a terminal', () => {
  for (const command of [
    ['incidents', '.'],
    ['correlate', '.', '--at', AT, '--all'],
    ['session', '0x2001776d0d90000', '.'],
    ['sessions', '.'],
    ['unusual', '.', '--all'],
    ['nodes', '.'],
    ['clocks', '.'],
    ['detect', ...names.map((name) => `node9/${name}/gc.log`)],
    ['merge', '.', '--from', AT, '--to', TO],
  ])
    it(`in the output of ${command[0]}, as text and as JSON`, async () => {
      for (const json of [[], ['--json']]) {
        const { out, err } = await runCli([...command, ...json, '--zone', '+08:00'], { cwd: folder.path });
        assert.ok(out.length > 100, err);
        assertVisible(out, 'output');
        assertVisible(err, 'messages');
      }
    });

  it('in a prompt', async () => {
    for (const args of [['.', '--at', AT], ['.'], ['node9/zookeeper.log']]) {
      const options = ['--format', 'prompt', '--no-masking', '--zone', '+08:00'];
      const { out, err } = await runCli(['correlate', ...args, ...options], { cwd: folder.path });
      assert.match(out, /│ .*evil/, err);
      assertVisible(out, 'prompt');
    }
  });

  it('in the output of records, which loses no character', async () => {
    const { out } = await runCli(['records', 'node9/zookeeper.log'], { cwd: folder.path, isVerbatim: true });
    assertVisible(out, 'output');
    const exceptions = out
      .trim()
      .split('\n')
      .map((line) => (JSON.parse(line) as { fields: { exception?: string } }).fields.exception);
    for (const text of HOSTILE_LINES)
      assert.ok(exceptions.includes(`java.io.IOException: ${text}`.trim()), JSON.stringify(text));
  });

  it('in a report', async () => {
    const result = await runCli(['report', '.', '--output', 'report.html'], { cwd: folder.path });
    assertVisible(result.out, 'output');
    await runCli(['report', '.', '--output', 'report.md'], { cwd: folder.path });
    const [page, markdown] = ['html', 'md'].map((type) => readFileSync(folder.at(`report.${type}`), 'utf8'));
    assertPlainPage(page!);
    assertHarmless(markdown!);
    for (const text of [page!, markdown!]) assertVisible(text, 'report');
    rmSync(folder.at('report.html'));
    rmSync(folder.at('report.md'));
  });
});

/** All requests, grouped by how an editor displays their answers. */
const REQUESTS_BY_DISPLAY: Readonly<
  Record<'markdown' | 'page' | 'verbatim' | 'escaped' | 'noLogText', readonly string[]>
> = {
  markdown: ['textDocument/hover', ourRequests.evidence],
  page: [ourRequests.report, ourRequests.page],
  /** Shown as is. */
  verbatim: [
    'textDocument/documentSymbol',
    'workspace/symbol',
    ourRequests.ask,
    ourRequests.prompt,
    ourRequests.merged,
    ourRequests.newRows,
  ],
  /**
   * Data that the extension escapes wherever it displays it. `test/journeys/hostile.journey.mjs` checks that.
   */
  escaped: [
    ourRequests.detection,
    ourRequests.cursor,
    ourRequests.compact,
    ourRequests.trouble,
    ourRequests.inventory,
    ourRequests.owners,
    ourRequests.members,
    ourRequests.before,
    ourRequests.zone,
    ourRequests.days,
    ourRequests.logs,
    ourRequests.line,
    ourRequests.notes,
    ourRequests.timeline,
    ourRequests.charts,
    ourRequests.timelineLine,
    ourRequests.showing,
    ourRequests.sliceState,
    ourRequests.recognise,
    ourRequests.share,
    bundleRequests.open,
    bundleRequests.list,
  ],
  /** Positions, numbers, our own texts, or the log itself as a document. */
  noLogText: [
    'textDocument/codeLens',
    'textDocument/codeAction',
    'textDocument/definition',
    'textDocument/references',
    'textDocument/documentHighlight',
    'textDocument/foldingRange',
    'textDocument/implementation',
    'textDocument/semanticTokens/full',
    'textDocument/semanticTokens/range',
    ourRequests.subject,
    ourRequests.slice,
    ourRequests.find,
    ourRequests.recordText,
    ourRequests.noteEntry,
    ourRequests.notesFormat,
    ourRequests.appendToNotes,
    bundleRequests.close,
    bundleRequests.isCollected,
    bundleRequests.readLog,
    bundleRequests.stat,
    bundleRequests.read,
  ],
};

describe('hostile log text stays harmless in an editor', () => {
  it('every request is classified by how its answer is displayed', () => {
    assert.deepEqual(Object.values(REQUESTS_BY_DISPLAY).flat().sort(), Object.keys(requests).sort());
  });

  it('in Markdown, pages, symbol names and answers to assistants', async () => {
    const client = await connectClient({
      folders: [folder],
      settings: { zones: { '*': '+08:00' } },
      clientCommands: true,
    });
    const ask = <Answer>(method: string, params: object): Promise<Answer> =>
      client.connection.sendRequest<Answer>(method, params);
    const uri = folder.uri('node9/zookeeper.log');
    const textDocument = { uri };
    await client.open(uri, files['node9/zookeeper.log']);

    const correlation = (await client.execute('logLens.correlate', { time: AT })) as Correlation;
    assertHarmless(await ask<string>(ourRequests.evidence, { correlation, all: true }));
    for (const line of files['node9/zookeeper.log'].split('\n').keys()) {
      const hover = (await client.hover(uri, line, 70)) ?? '';
      // Our links run only our commands, and their arguments are escaped.
      assertHarmless(hover, hover.match(/command:logLens\.\w+\?[\w%.-]+/g) ?? []);
    }

    assertPlainPage(await ask<string>(ourRequests.report, { about: {}, format: 'html' }));
    const { lines } = layOut(await ask<MergedLog>(ourRequests.merged, { filter: {} }), {}, []);
    assertVisible(lines.map(({ text }) => text).join('\n'), ourRequests.merged);
    const answer = (await client.execute('logLens.incidents', {})) as IncidentsAnswer;
    const subjects: PageSubject[] = [
      { session: '0x2001776d0d90000' },
      { summary: answer },
      { unusual: { target: { is: 'unusual' }, findings: [] } },
      ...answer.incidents.map((incident) => ({ incident })),
      ...answer.problems.map((problem) => ({ problem })),
    ];
    const pages = await Promise.all(subjects.map((about) => ask<EditorPage>(ourRequests.page, { about })));
    assert.match(pages[0]?.body ?? '', /href=/);
    for (const { title, body } of pages) {
      // Our links run one of four commands, and their arguments are escaped.
      const ownMarkup =
        /<a (?:class="place" )?href="command:logLens\.(?:openEvidence|copyText|showSummary|mergeAround)\?[\w%.~-]+"(?: aria-label="[^"<>]*")?>|<\/a>|<br>/g;
      assertPlainPage(body.replaceAll(ownMarkup, ''));
      assertVisible(`${title}\n${body}`, ourRequests.page);
    }
    for (const [method, params] of [
      ['textDocument/documentSymbol', { textDocument }],
      ['workspace/symbol', { query: '0x2001' }],
    ] as const) {
      const verbatim: string[] = [];
      JSON.stringify(await ask(method, params), (name: string, value: unknown) => {
        if (typeof value === 'string' && name !== 'uri') verbatim.push(value);
        return value;
      });
      assert.ok(verbatim.length > 0, method);
      for (const value of verbatim) assertVisible(value, method);
    }
    for (const [tool, input] of [
      ['incidents', {}],
      ['correlate', { at: AT }],
      ['nodes', {}],
      ['nodes', { server: '9' }],
      ['session', { id: '0x2001776d0d90000' }],
      ['records', { file: 'node9/zookeeper.log' }],
      ['search', { text: 'evil' }],
      ['search', { text: 'red', file: HOSTILE_LINES[0] }],
    ] as const)
      assertVisible((await ask<{ text: string }>(ourRequests.ask, { tool, input })).text, tool);
    for (const subject of [{ around: { time: AT } }, ...answer.incidents.map((incident) => ({ incident }))])
      assertVisible(await ask<string>(ourRequests.prompt, subject), ourRequests.prompt);
    client.dispose();
  });
});
