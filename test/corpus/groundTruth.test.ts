// Own process: it takes long, so it runs beside the rest of this folder.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { accuracyOf } from '../../scripts/accuracy/accuracyOf.mjs';
import { dataPath } from './dataFolder.ts';

const CORPUS = dataPath('corpus');
/** The corpus folders with supported formats. The others have layouts that are not supported. */
const SUPPORTED = ['ensemble-a', 'ensemble-t-layout', 'gc', 'tcpmon', 'capture', 'storms', 'wild'];

describe('the corpus', () => {
  it('matches its ground truth', async (t) => {
    const { code, out, err } = await accuracyOf(SUPPORTED.map((name) => join(CORPUS, name)));
    t.diagnostic(out);
    assert.equal(code, 0, out + err);
  });
});
