import { type OrderedLog, orderedLogsOf } from '../files/excerpts/orderedLogs.ts';
import { inPlace } from '../files/excerpts/notesLog.ts';
import type { Unusable } from '../files/logFile.ts';
import { cachedAsync } from '../log/cached.ts';
import type { TextLine } from '../log/looseRecord.ts';
import { uriOfText } from '../protocol/documentUris.ts';
import { textSource } from '../reading/source/byteSource.ts';
import { shortInputsOf } from './shortInputs.ts';
import { Snapshot } from './snapshot.ts';

/** The lines of a snapshot that have no date. Nothing ties them to its ensembles, so they are one of their own. */
export interface UndatedLines {
  readonly snapshot: Snapshot;
  readonly logs: readonly OrderedLog[];
  /** The files that quote console output, by the URI of that output. */
  readonly quotingFiles: ReadonlyMap<string, string>;
}

/** Undefined if every record has a date. */
export const undatedLinesOf = cachedAsync(async (snapshot: Snapshot): Promise<UndatedLines | undefined> => {
  const { roster, members } = await snapshot.ensemble();
  // A copy may begin within a record, whose date the original has.
  const logs = orderedLogsOf(
    [...snapshot.logs, ...snapshot.otherLogs].filter(({ uri }) => !roster.copies.has(uri)),
  );
  // In the log of a server that came up, the rules read what was printed between its records.
  const hasServed = members.some(({ periods }) =>
    periods.some(({ role, servingFrom }) => role === 'standalone' || servingFrom !== undefined),
  );
  const outputs = (await shortInputsOf(snapshot))
    .filter(({ isNotes }) => isNotes || !hasServed)
    .flatMap(({ uri, text, outputs }) => outputs.map((lines) => ({ uri, text, lines })))
    .map(({ uri, text, lines }, at) => ({ uri, file: consoleOutput(uriOfText(`lines#${at}`), lines, text) }));
  if (logs.length + outputs.length === 0) return undefined;
  const { bundles, nameOf } = snapshot;
  const settings = { ...snapshot.settings, offsets: [], otherLogs: true };
  const files = { logs, unusable: outputs.map(({ file }) => file) };
  return {
    snapshot: new Snapshot(files, { settings, bundles, nameOf, limits: { readAll: true } }),
    logs,
    quotingFiles: new Map(outputs.map(({ uri, file }) => [file.uri, uri])),
  };
});

function consoleOutput(uri: string, lines: readonly TextLine[], notesText: string): Unusable {
  const source = textSource(inPlace(lines));
  return {
    uri,
    problem: 'foreign',
    reason: '',
    fingerprint: '',
    attachment: {
      kind: 'output',
      margin: '',
      uri,
      name: '',
      path: undefined,
      notesText,
      read: (use) => use(source),
    },
  };
}
