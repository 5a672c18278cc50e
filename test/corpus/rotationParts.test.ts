import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { uriOfFile } from '../../server/src/files/fileUris.ts';
import { describe, it } from 'node:test';
import { rotationsIn, complete } from '../workspace/rotationPartsHelpers.ts';
import { dataPath } from './dataFolder.ts';

describe('the parts of a rotated log', () => {
  const real = dataPath('corpus/gc/generated-jdk17');
  it('are ordered correctly although the JVM reuses the numbers of its GC logs', async () => {
    const uris = readdirSync(real)
      .filter((name) => /^serial-rot\.log/.test(name))
      .map((name) => uriOfFile(join(real, name)));
    assert.deepEqual(await rotationsIn(uris, true), [
      complete(
        'serial-rot.log',
        'serial-rot.log.3',
        'serial-rot.log.0',
        'serial-rot.log.1',
        'serial-rot.log.2',
      ),
    ]);
  });
});
