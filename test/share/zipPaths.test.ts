import { relativeNames } from '../../server/src/share/zipPaths.ts';
import { table } from '../support/table.ts';

const inZip = (paths: readonly string[]): string =>
  relativeNames(paths, (name) => name === 'node8')
    .map((names) => names.join('/'))
    .join(' ');

table('the paths in a zip', inZip, [
  [
    'lack the folders above the logs',
    ['/home/ann/case/a/zk.log', '/home/ann/case/b/zk.log'],
    'a/zk.log b/zk.log',
  ],
  ['keep the folder of the only host', ['/home/ann/node8/log/zk.log'], 'node8/log/zk.log'],
  [
    'have a folder for an archive',
    ['/c/a.tar.gz!/a/zk.log', '/c/logs-b.zip!/var/zk.log'],
    'a/zk.log b/var/zk.log',
  ],
  [
    'are not made longer by a text without a file',
    ['/home/ann/case/zk.log', 'input.txt'],
    'zk.log input.txt',
  ],
  ['can be extracted on Windows', ['/c/zk-10:32.log'], 'zk-10_32.log'],
]);
