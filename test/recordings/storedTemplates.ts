// The templates that a release would store in a filter, each with the first line of the recordings that has it.
import { readdirSync, readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import type { RecordLines } from '../../server/src/reading/records/recordsBetween.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';

export const FOLDER = 'test/fixtures/stored-templates';

/** `place` is a file of the recording and a 0-based line: `zk-1/syslog:17`. */
export type StoredTemplate = readonly [recording: string, place: string, template: string];

export const storedTemplates = (): [release: string, templates: StoredTemplate[]][] =>
  readdirSync(FOLDER).map((name) => [
    name.replace('.json.gz', ''),
    JSON.parse(gunzipSync(readFileSync(`${FOLDER}/${name}`)).toString()) as StoredTemplate[],
  ]);

/** Yields the records of the text logs in a folder, copies too, each with its place. */
export async function* recordsIn(
  folder: string,
  { logs, otherLogs }: Pick<Snapshot, 'logs' | 'otherLogs'>,
  isWanted: (file: string) => boolean = () => true,
): AsyncGenerator<readonly [place: string, item: RecordLines]> {
  for (const log of [...logs, ...otherLogs]) {
    const file = decodeURIComponent(log.uri.slice(pathToFileURL(folder).href.length + 1).replace(/#.*/, ''));
    if (!log.uri.startsWith('file:') || (log.decoded ?? log.quoted) || !isWanted(file)) continue;
    const lines = await log.read(async (source) => {
      const bytes = Buffer.alloc(source.size);
      return bytes.toString('utf8', 0, await source.read(bytes, 0)).split(/\r?\n/);
    });
    const section = { firstLine: 0, lines, offsets: lines.map(() => 0) };
    for (const record of log.dialect.read(section, log.dialect.memory?.()))
      yield [`${file}:${record.line}`, { record, lines: lines.slice(record.line, record.endLine + 1) }];
  }
}
