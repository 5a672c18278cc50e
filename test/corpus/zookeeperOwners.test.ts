import { it } from 'node:test';
import { checkClassesUnder } from '../formats/zookeeperOwnersHelpers.ts';
import { dataPath } from './dataFolder.ts';

it('classifies each Java class in real logs as specific to ZooKeeper servers, ambiguous, or unrelated', () =>
  checkClassesUnder(dataPath('corpus')));
