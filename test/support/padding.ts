/** The timestamp and the myid of a line in ZooKeeper's own layout. */
const LINE_PREFIX = /^\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d,\d{3}(?: \[myid:\d*\])? - (?=[A-Z]{4})/;
const FILLER =
  'INFO  [NIOWorkerThread-1:ExamplePlugin@100] - Looked up an entry in the cache of the plugin\n';

/**
 * Grows each server log by about `bytes` of harmless lines. They repeat the timestamp of the previous record,
 * so silences are preserved. A log without INFO lines is left unchanged, because adding some would change
 * what can be concluded from it.
 */
export function padLogs<Content extends string | Buffer>(
  files: Readonly<Record<string, Content>>,
  bytes: number,
): Record<string, Content | string> {
  return Object.fromEntries(
    Object.entries(files).map(([name, content]) => [
      name,
      typeof content === 'string' && name.endsWith('zookeeper.log') && content.includes(' - INFO ')
        ? paddedLog(content, bytes)
        : content,
    ]),
  );
}

function paddedLog(text: string, bytes: number): string {
  const lines = text.split(/(?<=\n)/);
  const records = lines.filter((line) => LINE_PREFIX.test(line)).length;
  let filler = '';
  return lines
    .map((line) => {
      const prefix = LINE_PREFIX.exec(line)?.[0];
      if (prefix === undefined) return line;
      const before = filler;
      filler = (prefix + FILLER).repeat(Math.ceil(bytes / records / (prefix + FILLER).length));
      return before + line;
    })
    .join('');
}
