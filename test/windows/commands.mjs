import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { root } from '../runner/testFiles.mjs';

/**
 * Command lines as they are typed on Windows. Linux gets slashes, and `LOGS`, `ZK` and `GC` in lower case.
 * `%CD%` is the current folder, and `<` precedes the file for standard input.
 */
const COMMAND_LINES = String.raw`
incidents logs
incidents %CD%\logs\ --json
incidents logs\zk-*
incidents LOGS\ZK-?\*.log
incidents logs LOGS\ZK-4
incidents logs.zip
incidents loose
incidents large
incidents large --json
incidents compressed
incidents - < utf-16\zookeeper.log
incidents - < large\zookeeper.log
incidents logs --offset=zk-4\gc.log=+1s
incidents logs --offset=%CD%\LOGS\ZK-4\GC.log=+1s
nodes logs
nodes loose --assign loose\gc.log=5
nodes loose --assign %CD%\loose\GC.log=5
correlate logs --at zk-5\zookeeper.log:286 --json
correlate logs --at ZK-5\zookeeper.log:286
correlate logs\zk-5\zookeeper.log logs\zk-4\gc.log --at zookeeper.log:286
correlate logs.zip --at logs.zip!/zk-4/zookeeper.log:150
correlate logs.zip --at zk-4\zookeeper.log:150
correlate logs --at 17:49
incidents logs --from 17:50 --to 17:51
znodes logs
znodes logs\zk-1\version-2 logs\zk-2\version-2 --path /locks --json
clocks logs
sessions logs
detect logs\zk-4\*.log logs.zip!\zk-5\zookeeper.log
records logs\zk-4\gc.log
merge loose --from 2000-01-01T00:00:00Z
report logs --output .\report.md
`;

const forThisSystem = (line) =>
  process.platform === 'win32'
    ? line
    : line.replaceAll('\\', '/').replace(/LOGS|ZK|GC/g, (name) => name.toLowerCase());

/**
 * Runs every command line in a folder.
 * @param {string} folder
 * @returns {Record<string, object>} the output of each
 */
export function commandAnswers(folder) {
  const lines = COMMAND_LINES.trim().split('\n');
  return Object.fromEntries(lines.map((line) => [`log-lens ${line}`, run(forThisSystem(line), folder)]));
}

function run(line, cwd) {
  const [command, inputFile] = line.split(' < ');
  const args = command.split(' ').map((word) => word.replace('%CD%', cwd));
  const input = inputFile && fs.readFileSync(path.join(cwd, inputFile));
  const { status, stdout, stderr } = spawnSync(process.execPath, [path.join(root, 'dist/cli.js'), ...args], {
    cwd,
    input,
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  if (status !== 0) return { error: `exit code ${status}: ${stderr}` };
  if (!args.includes('--output')) return { stdout, stderr };
  const file = path.join(cwd, args.at(-1));
  const written = fs.readFileSync(file, 'utf8');
  fs.rmSync(file);
  return { stdout, stderr, written };
}
