import { isBareValue, isBrokenTimer, hasProcessTag, tokensBetweenSamples } from './dialectD.ts';
import { lineProtocolParser, LINE_PREFIXES, tagsWithProcess } from './dialectF.ts';
import type { ExportSyntax } from './exportSyntax.ts';
import { lineProtocolStampFinder, type TagReader } from './lineProtocol.ts';

const PROCESS_START = ',Process="';

/**
 * The export dialect of the tcpmon builds from commit 3d01971 to b60616b (2023-10-11, 16:30 to 17:24). It is
 * like dialect D, including the broken timer lines, but has the Process tag on one line:
 * `Process="cmd=java,pid=5283,fd=167"`.
 */
export const syntaxD2: ExportSyntax = {
  id: 'D2',
  name: 'tcpmon line protocol, 2023-10-11 16:30, with malformed timer lines',
  parser: () => lineProtocolParser(LINE_PREFIXES, tagsOf),
  stampAt: lineProtocolStampFinder(LINE_PREFIXES),
  isPartOfSample: isBrokenTimer,
  isDistinctiveLine: (line) => hasProcessTag(line, PROCESS_START),
  isValue: isBareValue,
  tokens: tokensBetweenSamples,
};

const tagsOf: TagReader = (line, measurement, start, end) =>
  tagsWithProcess(line, measurement, start, end, PROCESS_START).flatMap((pair) => {
    if (pair.name !== 'Process') return [pair];
    const original = pair.value.replace(/^"|"$/g, '');
    const value = original.replace(
      /(^|;)cmd=(.{0,255}?),pid=(\d{1,20}),fd=(\d{1,20})/g,
      '$1cmd:$2;pid:$3;fd:$4',
    );
    return value === '' ? [] : [{ ...pair, value, original }];
  });
