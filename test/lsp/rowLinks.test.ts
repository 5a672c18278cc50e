import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { layOut, lineOf } from '../../client/src/views/allLogs/layout.ts';
import { listCases } from '../../scripts/cases/caseFiles.ts';
import {
  commands,
  type EditorPage,
  type IncidentsAnswer,
  type LineLocation,
  type MergedLog,
  PAGE_COMMANDS,
  type PageSubject,
  requests,
  type Timeline,
  type TimelineLine,
} from '../../server/src/protocol/index.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Client, connectClient } from '../support/lspClient.ts';
import { NEEDS_SHELL } from '../support/platform.ts';

/** What a row quotes, and the line that a click on it opens. */
interface Row extends LineLocation {
  readonly text: string;
  /** Present if the row opens All Logs at this instant. */
  readonly around?: number;
}

const LINK = new RegExp(`href="command:(?:${PAGE_COMMANDS.openLine}|${PAGE_COMMANDS.allLogs})\\?([^"]*)"`);

const LOCATION = /^\S+:\d+$/;

/** Lists the rows of a page that quote a line. Like VS Code, it decodes each link twice. */
const rowsOf = ({ body }: EditorPage): Row[] =>
  body.split('<tr').flatMap((html) => {
    const row = html.split('</tr>')[0] ?? '';
    const query = LINK.exec(row)?.[1];
    const quote = /<code>(.*?)<\/code>/.exec(row)?.[1];
    if (query === undefined || quote === undefined || LOCATION.test(quote)) return [];
    const [target] = JSON.parse(decodeURIComponent(decodeURIComponent(query))) as [Row];
    return { ...target, text: quote.replace(/<[^>]*>|&#?\w+;/g, ' ') };
  });

async function rowsOfPages(client: Client): Promise<Row[]> {
  const { incidents, problems } = (await client.execute(commands.incidents)) as IncidentsAnswer;
  const subjects: PageSubject[] = [
    { unusual: { target: { is: 'unusual' }, findings: [...incidents, ...problems] } },
    ...incidents.map((incident) => ({ incident })),
    ...problems.map((problem) => ({ problem })),
  ];
  const rows: Row[] = [];
  for (const about of subjects)
    rows.push(...rowsOf(await client.connection.sendRequest<EditorPage>(requests.page, { about })));
  return rows;
}

/** Lists the lines that the timeline has for its findings, and at each change of a role. */
async function rowsOfTimeline({ connection }: Client): Promise<Row[]> {
  const { incidents, problems, lanes } = await connection.sendRequest<Timeline>(requests.timeline, {});
  const rows: Row[] = [...incidents, ...problems].flatMap(({ lines }) => lines);
  for (const { roles, ...server } of lanes)
    for (const { from } of roles) {
      const params = { ...server, instant: from, withinMs: 1_000 };
      const line = await connection.sendRequest<TimelineLine | null>(requests.timelineLine, params);
      if (line) rows.push(line);
    }
  return rows;
}

/** Returns the line that is on screen after a click on each row. One answer of All Logs serves all rows in its time. */
async function openedBy({ connection }: Client, rows: readonly Row[]): Promise<Map<Row, LineLocation>> {
  const opened = new Map<Row, LineLocation>(rows.map((row) => [row, row]));
  const inAllLogs = rows.filter(({ around }) => around !== undefined).sort((a, b) => a.around! - b.around!);
  const filter = { hidesRoutine: true, pinned: inAllLogs.map(({ uri, line }) => ({ uri, line })) };
  let merged: MergedLog | undefined;
  for (const clicked of inAllLogs) {
    const at = clicked.around!;
    if (!merged || at >= (merged.to ?? Infinity))
      merged = await connection.sendRequest<MergedLog>(requests.merged, { filter, at, defersRawData: true });
    const layout = layOut(merged, filter, []);
    const { row } = layout.lines[lineOf(layout, merged.sources, { ...clicked, at })]!;
    // A row of All Logs may stand for many lines, as a tcpmon sample does.
    const line = Math.min(Math.max(clicked.line, row!.line), row!.endLine ?? row!.line);
    opened.set(clicked, { uri: merged.sources[row!.source]!.uri, line });
  }
  return opened;
}

/** Lists the words of a row, without what it adds: names in brackets, and the type of a GC. */
const wordsOf = (text: string): string[] =>
  text
    .replace(/\([^)]*\)?|^Young /g, '')
    .toLowerCase()
    .match(/[a-z]{3,}/g) ?? [];

function unpack({ path }: LogFolder): void {
  for (const name of readdirSync(path).filter((file) => file.endsWith('.tar.gz'))) {
    execFileSync('tar', ['-xzf', name], { cwd: path });
    rmSync(join(path, name));
  }
}

describe('a row of Unusual, the evidence or the timeline', NEEDS_SHELL, () => {
  for (const story of listCases(['five-hosts']))
    for (const form of ['packed', 'unpacked'])
      it(`opens the line that it quotes, in ${story.name}, ${form}`, async (context) => {
        const folder = new LogFolder({});
        await story.writeTo(folder.path);
        if (form === 'unpacked') unpack(folder);
        const client = await connectClient({ folders: [folder], clientCommands: true });
        context.after(() => client.dispose());
        const rows = [...(await rowsOfPages(client)), ...(await rowsOfTimeline(client))];
        assert.ok(rows.length > 5);
        const wrong: string[] = [];
        for (const [row, { uri, line }] of await openedBy(client, rows)) {
          const lines = await client.connection.sendRequest<string[]>(requests.recordText, { uri, line });
          const record = lines.join('\n').toLowerCase();
          if (!wordsOf(row.text).every((word) => record.includes(word)))
            wrong.push(`${row.text} | ${lines[0]}`);
        }
        assert.deepEqual(wrong, []);
      });
});
