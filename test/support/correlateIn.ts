import assert from 'node:assert/strict';
import { correlate } from '../../server/src/features/correlate/correlate.ts';
import { finishCorrelation } from '../../server/src/features/correlate/finishCorrelation.ts';
import type { CorrelateOptions, Correlation } from '../../server/src/protocol/correlation.ts';
import type { Settings } from '../../server/src/workspace/settings.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import type { AnyFiles } from './diagnosis.ts';
import { LogFolder } from './logFolder.ts';
import { createWorkspace } from './workspace.ts';

const CURSOR = '<|>';

/** Some logs in UTC, and where to correlate: at the `<|>` in one of them, or else at a time on 2026-03-02. */
export interface Question extends CorrelateOptions {
  readonly files: AnyFiles;
  readonly time?: string;
  readonly scope?: 'open';
  /** The files in the editor's tabs. */
  readonly open?: readonly string[];
  readonly settings?: Partial<Settings>;
}

/** The complete answer that every front end shows. */
export interface Correlated {
  readonly answer: Correlation;
  readonly snapshot: Snapshot;
  /** Returns the path of a log in its folder. */
  readonly nameOf: (uri: string) => string;
  /** Returns `zk-1/zookeeper.log:6`, with a 1-based line. */
  readonly placeOf: (location: { readonly uri: string; readonly line?: number }) => string;
}

export async function correlateIn({
  files,
  time,
  open = [],
  settings,
  ...options
}: Question): Promise<Correlated> {
  const folder = new LogFolder(files);
  const start = time === undefined ? takeCursor(files, folder) : { time: `2026-03-02 ${time}` };
  const snapshot = await createWorkspace(folder, {
    zones: [{ pattern: '*', value: 'UTC' }],
    ...settings,
  }).snapshot('uri' in start ? start.uri : '');
  const openUris = open.map((name) => folder.uri(name));
  const around = await correlate(snapshot, { ...start, ...options, provisional: false }, openUris);
  const answer = await finishCorrelation(around, snapshot, { before: true, openUris });
  const nameOf = (uri: string): string => uri.slice(folder.uri().length + 1);
  return { answer, snapshot, nameOf, placeOf: ({ uri, line = -1 }) => `${nameOf(uri)}:${line + 1}` };
}

/** Removes the cursor from its file, and returns where it was. */
function takeCursor(files: AnyFiles, folder: LogFolder): { uri: string; line: number } {
  const [name, text] = Object.entries(files).find(([, content]) => content.includes(CURSOR)) ?? [];
  assert.ok(name && typeof text === 'string', 'One file has a cursor.');
  const line = text.split('\n').findIndex((candidate) => candidate.includes(CURSOR));
  return { uri: folder.write(name, text.replace(CURSOR, '')), line };
}
