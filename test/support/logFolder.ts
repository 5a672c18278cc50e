import { mkdirSync, mkdtempSync, realpathSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathOfUri, uriOfFile } from '../../server/src/files/fileUris.ts';
import { removeFolder } from './platform.ts';

/** A position in the file `name` of a {@link LogLiteral}. Lines and columns are 0-based. */
export interface Cursor {
  readonly name: string;
  readonly line: number;
  readonly character: number;
}

/** Several small logs written as one text, and the position that `<|>` marks in it. */
export interface LogLiteral {
  /** Texts by path, in the order of the literal. */
  readonly files: ReadonlyMap<string, string>;
  /** The declared format of each file: `zookeeper`, `gc`, `tcpmon`. */
  readonly formats: ReadonlyMap<string, string>;
  readonly cursor: Cursor | undefined;
}

/** Splits a text into files, each introduced by a line such as `// zookeeper: node-8/zookeeper.log`. */
export function logLiteral(text: string): LogLiteral {
  const files = new Map<string, string>();
  const formats = new Map<string, string>();
  let cursor: Cursor | undefined;
  for (const part of text.split(/^\/\/ (?=\w+: )/m).slice(1)) {
    const [heading = '', ...lines] = part.split('\n');
    const [format = '', name = ''] = heading.split(': ');
    const line = lines.findIndex((candidate) => candidate.includes('<|>'));
    if (line >= 0) cursor = { name, line, character: lines[line]!.indexOf('<|>') };
    files.set(name, lines.join('\n').replace('<|>', ''));
    formats.set(name, format);
  }
  return { files, formats, cursor };
}

const createdFolders: string[] = [];
process.once('exit', () => {
  for (const folder of createdFolders) removeFolder(folder);
});

/** A temporary folder that is deleted when the test process exits. */
export class LogFolder {
  readonly path: string;

  constructor(files: ReadonlyMap<string, string> | Readonly<Record<string, string | Uint8Array>> = {}) {
    // Spelled as the server does: without links such as macOS's /var, and with a lower-case drive letter.
    this.path = pathOfUri(uriOfFile(realpathSync.native(mkdtempSync(join(tmpdir(), 'log-lens-')))));
    createdFolders.push(this.path);
    const entries: Iterable<readonly [string, string | Uint8Array]> =
      files instanceof Map ? (files as ReadonlyMap<string, string>) : Object.entries(files);
    for (const [name, text] of entries) this.write(name, text);
  }

  /** Returns the absolute path of a file in this folder. */
  at(name: string): string {
    return join(this.path, name);
  }

  uri(name = ''): string {
    return uriOfFile(name === '' ? this.path : this.at(name));
  }

  /** Writes a file, creating its folders, and returns its URI. */
  write(name: string, text: string | Uint8Array): string {
    mkdirSync(dirname(this.at(name)), { recursive: true });
    writeFileSync(this.at(name), text);
    return this.uri(name);
  }
}
