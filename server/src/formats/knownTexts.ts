import { clientReader } from './clients/reader.ts';
import { catalogue } from './zookeeper/catalogue/index.ts';

/** Lists the fixed texts of the known messages of servers and clients, and the classes that write them. */
export const knownTexts = (): string[] => [
  ...catalogue.flatMap(({ templates, classes }) => [...templates, ...classes]),
  ...clientReader.texts,
];
