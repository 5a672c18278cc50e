import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { root } from '../runner/testFiles.mjs';

const NODE_FOLDER = path.join(root, '.vscode-test', 'windows-node');
const WINDOWS_NODE = path.resolve(process.env.WINDOWS_NODE ?? path.join(NODE_FOLDER, 'node.exe'));
/** The timeout after which a hanging program is killed. */
const LIMIT_MS = 20 * 60_000;

/**
 * Says how to install what is missing.
 * @returns {string[]} lines of text, none if everything is there
 */
export function missingPrograms() {
  if (process.platform !== 'linux') return ['This test needs Linux. On Windows, run npm test.'];
  const lines = [];
  if (spawnSync('wine', ['--version']).error)
    lines.push(
      'Wine is missing. On Debian or Ubuntu, run:',
      '  apt-get install --no-install-recommends wine wine64',
    );
  if (!fs.existsSync(WINDOWS_NODE))
    lines.push(
      `${WINDOWS_NODE} is missing. Set WINDOWS_NODE to a node.exe for x64, or run:`,
      `  micromamba create -y -p "${NODE_FOLDER}" --platform win-64 -c conda-forge nodejs=26`,
    );
  return lines;
}

/** A Windows installation in a folder of its own. It needs no display. */
export class Wine {
  #prefix;
  #env;

  /** @param {string} prefix a folder that does not exist yet */
  constructor(prefix) {
    this.#prefix = prefix;
    this.driveC = path.join(prefix, 'drive_c');
    this.#env = {
      PATH: process.env.PATH,
      HOME: path.dirname(prefix),
      LC_ALL: 'C.UTF-8',
      WINEPREFIX: prefix,
      WINEDEBUG: '-all',
      // Do not download .NET or a browser, and do not add menu entries.
      WINEDLLOVERRIDES: 'mscoree,mshtml=;winemenubuilder.exe=d',
    };
  }

  start() {
    this.#run('wineboot', '--init');
    this.#run('winecfg', '-v', 'win10');
  }

  /** Ends the processes of this installation only. */
  stop() {
    spawnSync('wineserver', ['--kill'], { env: this.#env });
  }

  /** @param {string[]} paths a script and its arguments, as absolute Linux paths */
  runNode(paths) {
    const withDrive = (file) =>
      file.startsWith(this.driveC) ? file.replace(this.driveC, 'C:') : `Z:${file}`;
    this.#run(WINDOWS_NODE, ...paths.map((file) => withDrive(file).replaceAll('/', '\\')));
  }

  /**
   * Runs Windows Node in a terminal, and returns what that shows.
   * @param {string} folder the current folder
   * @param {string} args without characters that a shell would read
   * @param {Record<string, string>} env
   */
  runInTerminal(folder, args, env) {
    const command = `wine "$WINDOWS_NODE" ${args}`;
    return execFileSync('script', ['--quiet', '--return', '--command', command, '/dev/null'], {
      cwd: folder,
      env: { ...this.#env, ...env, WINDOWS_NODE },
      encoding: 'utf8',
      timeout: LIMIT_MS,
    });
  }

  /** Throws with the program's output if it fails. */
  #run(...args) {
    // Windows Node cannot use a Unix pipe or terminal, so it gets a file.
    const log = `${this.#prefix}.log`;
    const file = fs.openSync(log, 'w+');
    const { status } = spawnSync('wine', args, {
      env: this.#env,
      stdio: [file, file, file],
      timeout: LIMIT_MS,
    });
    fs.closeSync(file);
    if (status !== 0) throw new Error(`wine ${args.join(' ')} failed:\n${fs.readFileSync(log, 'utf8')}`);
  }
}
