import { describe, it } from 'node:test';
import { checkFolder } from '../correlation/bruteForceHelpers.ts';
import { dataPath } from './dataFolder.ts';

const corpus = dataPath('corpus/ensemble-a');

describe('a correlation matches a brute-force search of the logs', () => {
  it('at 80 lines of a real five-server ensemble', () =>
    checkFolder(corpus, 'node2/log/zookeeper.log', 80, () => 8));
});
