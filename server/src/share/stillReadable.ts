// Collects the paths and commands that stay in a zip. No rule can tell whether they identify a site.
import { readAction } from '../log/hostActivity.ts';
import { readSyslogLine, syslogMessage } from '../log/syslogHeader.ts';
import { ANY_PATH, isFilePath } from './names/positions.ts';
import { classOf, stemOf, wordsOf } from './names/words.ts';

const PATHS = new RegExp(ANY_PATH, 'g');
const MAX_ITEMS = 10_000;
const MAX_LENGTH = 300;

export class StillReadable {
  readonly #commands = new Set<string>();
  readonly #folders = new Set<string>();
  readonly #isStandIn: (word: string) => boolean;

  constructor(isStandIn: (word: string) => boolean) {
    this.#isStandIn = isStandIn;
  }

  /** Notes what a line of the result shows. */
  addLine(line: string): void {
    const syslog = readSyslogLine(line);
    const action = syslog && readAction(syslogMessage(syslog));
    const isCommand = action?.kind === 'command' || action?.kind === 'job';
    if (action && (isCommand || this.#hasOwnWord(action.what))) this.#add(this.#commands, action.what);
    if (isCommand) return;
    for (const [path] of line.matchAll(PATHS))
      if (isFilePath(path))
        this.addPath(path.replace(/\/(?:version-2\b|bin\/\.\.).*|\/[^/]*\.(?:jar|\w{2,4})$/, ''));
  }

  addPath(path: string): void {
    if (this.#hasOwnWord(path)) this.#add(this.#folders, path);
  }

  #hasOwnWord(text: string): boolean {
    return wordsOf(text).some((word) => classOf(stemOf(word)) === 'private' && !this.#isStandIn(word));
  }

  #add(items: Set<string>, item: string): void {
    if (items.size < MAX_ITEMS) items.add(structuredClone(item.slice(0, MAX_LENGTH)));
  }

  /** The commands, and then the paths that are not inside another. */
  get items(): string[] {
    const folders = [...this.#folders].sort();
    const isInsideOther = (path: string): boolean =>
      [...path.matchAll(/(?<=.)\//g)].some(({ index }) => this.#folders.has(path.slice(0, index)));
    return [...this.#commands, ...folders.filter((path) => !isInsideOther(path))];
  }
}
