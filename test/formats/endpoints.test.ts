import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { detect } from '../../server/src/formats/detect.ts';
import { formats } from '../../server/src/formats/index.ts';
import { parseEndpoint } from '../../server/src/log/endpoint.ts';
import { headOf } from '../support/section.ts';

const FIXTURES = join(import.meta.dirname, '../fixtures');
/** An address and port in any printed form. OpenTSDB imports write `_` for a colon. */
const PRINTED_ENDPOINT = /(?<![\d.\w])((?:\d{1,3}\.){3}\d{1,3})(?:\]:|:|_)(\d{1,5})(?!\d)/g;
/** A line that is truncated within its thread name, so its port may lack digits. */
const TRUNCATED_LINE = / \[[^\]]*$/;

it('recognises every address with a port as an endpoint, in the fixtures of every format', (context) => {
  let total = 0;
  const missed: string[] = [];
  for (const folder of new Set(formats.flatMap(({ id, languageId }) => [id, languageId]))) {
    for (const name of readdirSync(join(FIXTURES, folder)).filter((file) => /\.(?:log|txt)$/.test(file))) {
      const text = readFileSync(join(FIXTURES, folder, name), 'utf8');
      const dialect = detect(headOf(text, name))?.dialect;
      for (const [index, line] of (dialect ? text : '').split(/\r?\n/).entries()) {
        if (TRUNCATED_LINE.test(line)) continue;
        for (const { 0: printed, 1: host = '', 2: port = '', index: at } of line.matchAll(PRINTED_ENDPOINT)) {
          const endpoint = parseEndpoint(`${host}:${port}`);
          if (!endpoint) continue;
          total++;
          const coveringToken = dialect
            ?.tokens([line], 0)
            .find((token) => token.start <= at && at + printed.length <= token.end);
          if (
            coveringToken?.kind !== 'endpoint' ||
            coveringToken.endpoint.host !== host ||
            coveringToken.endpoint.port !== endpoint.port
          )
            missed.push(`${folder}/${name}:${index + 1} ${printed}`);
        }
      }
    }
  }
  context.diagnostic(`${total} addresses`);
  assert.ok(total > 300, `${total} addresses`);
  assert.deepEqual(missed, []);
});
