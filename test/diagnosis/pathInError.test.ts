import assert from 'node:assert/strict';
import { it } from 'node:test';
import { pathIn } from '../../server/src/diagnosis/errorRule.ts';

it('advice gets the whole path of an error, with its spaces', () => {
  const errors = [
    'FileNotFoundException: <> (Permission denied)',
    'FileSystemException: <>: Read-only file system',
    'DatadirException: Cannot write to data directory <>',
    'DatadirException: Missing data directory <>, automatic data directory creation is disabled',
    'IllegalArgumentException: dataDir <> is missing.',
    'mkdir: cannot create directory ‘<>’: Permission denied',
    "touch: cannot touch '<>': Permission denied",
    '/opt/my zk/start.sh: line 4: <>: Permission denied',
  ];
  const paths = [
    '/srv/zk',
    '/srv/old disk/version-2',
    "/home/o'neil/zk",
    'C:\\Program Files (x86)\\zk\\log.1',
  ];
  for (const error of errors) for (const path of paths) assert.equal(pathIn(error.replace('<>', path)), path);
  assert.equal(pathIn('FileNotFoundException: /srv/old disk (Permission denied)'), '/srv/old disk');
});

it('advice gets no path if its end is unclear', () => {
  assert.equal(pathIn('Cannot write to data directory /srv/old disk'), undefined);
});
