import { lineProtocolParser, tagsWithProcess } from './dialectF.ts';
import type { ExportSyntax } from './exportSyntax.ts';
import { lineProtocolStampFinder, type LinePrefixes, type TagReader } from './lineProtocol.ts';

const LINE_PREFIXES: LinePrefixes = [
  ['tcp', 'tcp,LocalAddr="'],
  ['net', 'net,Hostname="'],
  ['nic', 'nic,Name="'],
];

/**
 * Dialect E: like dialect F, but with tag values in double quotes. tcpmon had it for two hours on 2023-10-11,
 * from its commit b60616b to c5d6cc9.
 */
export const syntaxE: ExportSyntax = {
  id: 'E',
  name: 'tcpmon line protocol, 2023-10-11 17:24, with quoted tags',
  parser: () => lineProtocolParser(LINE_PREFIXES, tagsOf),
  stampAt: lineProtocolStampFinder(LINE_PREFIXES),
};

const tagsOf: TagReader = (line, measurement, start, end) =>
  tagsWithProcess(line, measurement, start, end, ',Process="')
    .map((pair) => ({ ...pair, value: pair.value.replace(/^"|"$/g, '') }))
    // For a socket without a process, dialect F omits the tag, and E writes an empty one.
    .filter(({ name, value }) => name !== 'Process' || value !== '');
