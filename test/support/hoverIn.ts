import assert from 'node:assert/strict';
import type { AnyFiles } from './diagnosis.ts';
import { LogFolder } from './logFolder.ts';
import { connectClient } from './lspClient.ts';
import { visibleLines } from './markdown.ts';

const CURSOR = '<|>';
const MAX_HOVERS = 4_000;

export interface HoverSetup {
  /** Shows links and limits the size, as in VS Code. A link to Correlate is followed by its line. */
  readonly isVsCode?: boolean;
  /** The `logLens` settings. By default, all logs are in UTC. */
  readonly settings?: object;
}

/** Returns the text of the language server's final hover at the `<|>` in one of some files. */
export async function hoverIn(files: AnyFiles, setup: HoverSetup = {}): Promise<string> {
  const { isVsCode = false, settings = { zones: { '*': 'UTC' } } } = setup;
  const [name, marked] = Object.entries(files).find(([, text]) => text.includes(CURSOR)) ?? [];
  assert.ok(name && typeof marked === 'string', 'One file has a cursor.');
  const text = marked.replace(CURSOR, '');
  const above = marked.slice(0, marked.indexOf(CURSOR)).split('\n');
  const folder = new LogFolder({ ...files, [name]: text });
  const client = await connectClient({ folders: [folder], settings, clientCommands: isVsCode });
  try {
    await client.open(folder.uri(name), text);
    for (let count = 1; ; count++) {
      const markdown = await client.firstHover(folder.uri(name), above.length - 1, above.at(-1)!.length);
      const shown = visibleLines(withTargets(markdown ?? 'no hover', folder)).join('\n');
      if (!shown.includes('still being read') || count === MAX_HOVERS) return shown;
    }
  } finally {
    client.dispose();
  }
}

const withTargets = (markdown: string, folder: LogFolder): string =>
  markdown.replaceAll(/\]\(command:logLens\.correlateAroundThisLine\?([^)]+)\)/g, (link, query: string) => {
    const [{ uri, line }] = JSON.parse(decodeURIComponent(query)) as [{ uri: string; line: number }];
    return ` → ${uri.slice(folder.uri().length + 1)}:${line + 1}${link}`;
  });
