import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { uriOfFile } from '../../server/src/files/fileUris.ts';
import { learner, connectionsAt, retransmissionSteps } from '../correlation/connectionsAroundHelpers.ts';
import { dataPath } from './dataFolder.ts';

describe('the retransmissions that tcpmon recorded on a connection around a given time', () => {
  const CORPUS = dataPath('corpus/tcpmon');
  const sources: Readonly<Record<string, () => string[]>> = {
    'exports of both ends': () => readdirSync(join(CORPUS, 'exports')).map((name) => join('exports', name)),
    'an export whose blocks are in disorder': () => ['exports-concurrent/dogfood-idc-elf-19-43.txt'],
    'raw and sealed data files': () =>
      readdirSync(join(CORPUS, 'db/dogfood-idc-elf-19-43')).map((name) =>
        join('db/dogfood-idc-elf-19-43', name),
      ),
    'a backup': () => ['backup/tcpmon-datastore-dogfood-idc-elf-19-43.tar'],
  };
  for (const [what, names] of Object.entries(sources)) {
    it(`matches the ground truth: ${what}`, async () => {
      const truth = JSON.parse(readFileSync(join(CORPUS, 'truth.json'), 'utf8')) as {
        hosts: Record<string, { retrans: { conn: string; to: number; by: number }[] }>;
      };
      const uris = names().map((name) => uriOfFile(join(CORPUS, name)));
      const answer = await connectionsAt(uris, { end: learner }, 1_698_114_751.666);
      assert.deepEqual(
        retransmissionSteps(answer),
        truth.hosts['dogfood-idc-elf-19-43']?.retrans
          .filter(({ conn }) => conn.endsWith(':41168'))
          .map(({ to, by }) => `10.255.0.143:2888 +${by} at ${to}`),
      );
    });
  }
});
