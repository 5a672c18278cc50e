import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { gc } from '../../server/src/formats/gc/index.ts';
import { headOf } from '../support/section.ts';
import { assertFinderMatchesRecords, firstLines } from '../formats/gcHelpers.ts';
import { dataPath } from './dataFolder.ts';

const corpus = dataPath('corpus');

describe('the timestamp scanner and the record parser of GC logs', () => {
  it('agree on every log of the corpus', () => {
    let files = 0;
    for (const path of filesUnder(corpus)) {
      const bytes = readFileSync(path);
      const text = (path.endsWith('.gz') ? unpacked(bytes) : bytes).toString('utf8');
      if (gc.recognise(headOf(firstLines(text))).dialect) {
        files++;
        assertFinderMatchesRecords(text, path);
      }
    }
    assert.ok(files > 200, `only ${files} logs recognised`);
  });
});

function unpacked(bytes: Buffer): Buffer {
  try {
    return gunzipSync(bytes);
  } catch {
    return Buffer.alloc(0);
  }
}

function filesUnder(folder: string): string[] {
  return readdirSync(folder).flatMap((name) => {
    const path = join(folder, name);
    if (statSync(path).isDirectory()) return filesUnder(path);
    return /gc[/.]|gc$/i.test(path.slice(corpus.length)) ? [path] : [];
  });
}
