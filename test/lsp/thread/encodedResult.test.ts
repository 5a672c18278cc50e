import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { EncodedResult, encodeMessage, encodeResult } from '../../../server/src/lsp/thread/encodedResult.ts';

const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString();
const list = (length: number): unknown[] => Array.from({ length }, (_, at) => ({ at, text: '"服务器" 🦓' }));

describe('encoding a JSON-RPC result in a worker thread', () => {
  const results = {
    nothing: null,
    'a text': 'a "line"\n',
    'an empty object': {},
    'a short list': list(3),
    'a list that divides evenly into batches': list(400),
    'long lists among other fields': {
      gone: undefined,
      logs: list(401),
      inner: { still: list(201) },
      n: NaN,
    },
  };
  for (const [name, result] of Object.entries(results))
    it(`matches JSON.stringify: ${name}`, async () => {
      const message = { jsonrpc: '2.0', id: 7, result };
      const encoded = { ...message, result: new EncodedResult(await encodeResult(result)) };
      const written = [
        textOf(encodeMessage(encoded)),
        JSON.stringify(encoded),
        textOf(encodeMessage(message)),
      ];
      assert.deepEqual(written, Array(3).fill(JSON.stringify(message)));
    });

  it('yields to other work within a long list', async () => {
    let turns = 0;
    const timer = setInterval(() => turns++, 0);
    await encodeResult({ logs: list(300_000) });
    clearInterval(timer);
    assert.ok(turns > 0);
  });
});
