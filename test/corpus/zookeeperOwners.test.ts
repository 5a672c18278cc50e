import { it } from 'node:test';
import { checkClassesUnder } from '../formats/zookeeperOwnersHelpers.ts';
import { dataPath } from './dataFolder.ts';

it('classifies every class in real logs as server, ambiguous or other', () =>
  checkClassesUnder(dataPath('corpus')));
