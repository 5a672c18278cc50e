import { lineProtocolParser, tagsWithProcess } from './dialectF.ts';
import type { ExportSyntax } from './exportSyntax.ts';
import { lineProtocolStampFinder, type LinePrefixes, type TagReader } from './lineProtocol.ts';

const LINE_PREFIXES: LinePrefixes = [
  ['tcp', 'tcp,LocalAddr="'],
  ['net', 'net,Hostname="'],
  ['nic', 'nic,Name="'],
];

/**
 * Dialect E, which existed for two hours (b60616b, 2023-10-11 17:24, until c5d6cc9, 19:06): F with tags in
 * double quotes.
 */
export const syntaxE: ExportSyntax = {
  id: 'E',
  name: 'tcpmon line protocol of 2023-10-11 afternoon, tags in quotes',
  parser: () => lineProtocolParser(LINE_PREFIXES, tagsOf),
  stampAt: lineProtocolStampFinder(LINE_PREFIXES),
};

const tagsOf: TagReader = (line, measurement, start, end) =>
  tagsWithProcess(line, measurement, start, end, ',Process="')
    .map((pair) => ({ ...pair, value: pair.value.replace(/^"|"$/g, '') }))
    // Without a process F leaves the tag out, and E writes it empty.
    .filter(({ name, value }) => name !== 'Process' || value !== '');
