/** Consecutive lines of a fenced block, as one command printed them. */
export interface Excerpt {
  /** 0-based line of `lines[0]` in the document. */
  readonly firstLine: number;
  /** The lines without {@link indent}. */
  readonly lines: readonly string[];
  /** The prefix that list items and block quotes put before each line of the block. */
  readonly indent: string;
  /** The host, pod or container that a shell prompt above the lines names. */
  readonly host: string | undefined;
}

const OPENING_FENCE = /^([\s>]{0,40}(?:(?:[-*+]|\d{1,9}[.)]) +)?)(`{3,}(?!.*`)|~{3,})/;

/** Matches prompts such as `[root@node-43 16:31:36 ~]$`, `root@node-43:~/data #`, or `zk@node-43 ~ %`. */
const PROMPT_WITH_HOST =
  /^(?:\([\w.-]{1,40}\) )?\[?[\w.-]{1,64}@([\w.-]{1,253})(?:[ :][^\]]{0,200}\]|\]|:[^$#%\s]{0,200}| [^$#%\s]{1,200}(?= [$#%]))? ?[$#%](.*)$/;
/** Matches prompts such as `node-43:~ #` or `node-43$ grep …`. */
const PROMPT_WITHOUT_USER =
  /^(?!(?:ba|z|k)?sh[-$#])([a-z][\w.-]{1,252})(?::[~/][^\s$#]{0,200} ?)?[$#](?: (.*))?$/i;
const BARE_PROMPT = /^[$#](?: (.*))?$/;

/** Commands that print the output of another machine, with their options that take a value. */
const REMOTE_COMMANDS: readonly (readonly [command: RegExp, optionWithValue: RegExp])[] = [
  [/\bssh\s/, /^-[bcDEFIiJLlmOopRSWw]$/],
  [
    /\b(?:kubectl|oc|docker|podman)\s[^|;]{0,200}?\b(?:logs|exec)\s/,
    /^(?:-[nclu]|--(?:namespace|container|context|selector|tail|since|since-time|until|user))$/,
  ],
];

/** Splits the fenced blocks of a Markdown document at shell prompts and at grep's `--`. */
export function excerptsIn(lines: readonly string[]): Excerpt[] {
  const excerpts: Excerpt[] = [];
  let lastProse = '';
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] ?? '';
    const [, before = '', fence] = OPENING_FENCE.exec(line) ?? [];
    if (fence === undefined) {
      if (line.trim() !== '') lastProse = line;
      continue;
    }
    const indent = before.replace(/[^\s>]/g, ' ');
    const end = closingFence(lines, index + 1, fence);
    const block = lines.slice(index + 1, end).map((text) => text.slice(indentOf(text, indent)));
    const host = promptOn(lastProse.trim().replaceAll('`', ''))?.host;
    for (const excerpt of splitBlock(block, host))
      excerpts.push({ ...excerpt, firstLine: index + 1 + excerpt.firstLine, indent });
    lastProse = '';
    index = end;
  }
  return excerpts;
}

/** How many characters of a line belong to the indent of its block. */
export function indentOf(line: string, indent: string): number {
  let length = 0;
  while (length < indent.length && line[length] === indent[length]) length++;
  return length;
}

/** Finds the line that closes a block. An unclosed block ends with the document. */
function closingFence(lines: readonly string[], from: number, fence: string): number {
  for (let index = from; index < lines.length; index++) {
    const closing = /^[\s>]{0,40}(`{3,}|~{3,})\s*$/.exec(lines[index] ?? '')?.[1];
    if (closing?.startsWith(fence)) return index;
  }
  return lines.length;
}

/** Splits a block into excerpts. Each includes its prompt line, so that ids in the command get hovers too. */
function splitBlock(
  block: readonly string[],
  hostBeforeBlock: string | undefined,
): Omit<Excerpt, 'indent'>[] {
  let shellHost = hostBeforeBlock;
  let current = { firstLine: 0, lines: [] as string[], host: hostBeforeBlock };
  const excerpts = [current];
  block.forEach((line, index) => {
    const prompt = promptOn(line);
    if (prompt || line.trimEnd() === '--') {
      shellHost = prompt?.host ?? shellHost;
      const host = prompt ? (remoteHostIn(prompt.command) ?? shellHost) : current.host;
      current = { firstLine: index, lines: [], host };
      excerpts.push(current);
    }
    current.lines.push(line);
  });
  return excerpts.filter(({ lines }) => lines.length > 0);
}

function promptOn(line: string): { readonly host?: string; readonly command: string } | undefined {
  const [, host, command = ''] = PROMPT_WITH_HOST.exec(line) ?? PROMPT_WITHOUT_USER.exec(line) ?? [];
  if (host !== undefined) return { host, command };
  const bare = BARE_PROMPT.exec(line);
  return bare ? { command: bare[1] ?? '' } : undefined;
}

/** Returns the machine that a command reads from: `zk-2` in `ssh zk-2 grep …` or `kubectl logs zk-2`. */
function remoteHostIn(command: string): string | undefined {
  for (const [start, optionWithValue] of REMOTE_COMMANDS) {
    const match = start.exec(command);
    if (!match) continue;
    const words = command
      .slice(match.index + match[0].length)
      .trim()
      .split(/\s+/);
    const target = words.find(
      (word, at) => !word.startsWith('-') && !optionWithValue.test(words[at - 1] ?? ''),
    );
    return /^(?:[\w.-]+[@/])?(\w[\w.-]*)$/.exec(target ?? '')?.[1];
  }
  return undefined;
}
