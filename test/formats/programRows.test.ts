import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { clientIdsOn } from '../../server/src/formats/clients/ids.ts';
import { clientReader } from '../../server/src/formats/clients/reader.ts';
import { PROGRAMS } from '../../server/src/zookeeper/programs/index.ts';
import { PROGRAM_SAMPLES } from './programSamples.ts';

describe('every row of a program reads a sample line', () => {
  for (const { name, messages = [], commonMessages = [], ids = [], reactions } of PROGRAMS)
    it(name, () => {
      const samples = PROGRAM_SAMPLES[name] ?? [];
      const rows = [...messages, ...commonMessages];
      const unread = new Set(rows);
      for (const line of samples) {
        const row = rows.find(
          ([text, pattern]) => line.includes(text) && pattern.test(line.slice(line.indexOf(text))),
        );
        const parsed = clientReader.parseLine(line, '') ?? assert.fail(`Not read: ${line}`);
        if (row?.[2]) assert.equal(parsed.kind, row[2], line);
        if (row) unread.delete(row);
      }
      assert.deepEqual([...unread], []);
      for (const text of reactions.flatMap(({ texts }) => texts))
        assert.ok(
          samples.some((line) => clientReader.parseLine(line, '')?.reaction === text),
          text,
        );
      for (const [text] of ids)
        assert.ok(
          samples.some((line) => line.includes(text) && clientIdsOn(line).length > 0),
          text,
        );
    });
});
