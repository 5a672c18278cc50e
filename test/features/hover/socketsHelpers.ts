import { type TestEditor, openEditor } from '../../support/testEditor.ts';

export const editors: TestEditor[] = [];

export async function editor(
  files: Readonly<Record<string, string>>,
  clientCommands?: boolean,
): Promise<TestEditor> {
  const created = await openEditor(files, clientCommands === undefined ? {} : { clientCommands });
  editors.push(created);
  return created;
}

/** Returns `name:line` (0-based) for each line that contains `host:port`, `host]:port` or `host_port`. */
export function plainSearch(files: Record<string, string>, host: string, port: number): string[] {
  const wanted = new RegExp(`(?<![\\d.])${host.replaceAll('.', '\\.')}(?:\\]:|:|_)${port}(?!\\d)`);
  return Object.entries(files)
    .flatMap(([name, text]) =>
      text.split('\n').flatMap((line, index) => (wanted.test(line) ? [`${name}:${index}`] : [])),
    )
    .sort();
}

export const handlerLine = (time: string, thread: string, message: string, level = 'WARN '): string =>
  `${time} [myid:] - ${level} [${thread}:LearnerHandler@630] - ${message}\n`;
export const goodbye = (time: string, end: string): string =>
  handlerLine(time, `LearnerHandler-/${end}`, `******* GOODBYE /${end} ********`);

export const LEARNER_END = '10.255.0.141:42652';
