import { fileAndLine } from '../../client/src/views/labels.ts';
import { distanceText } from '../../client/src/views/pickLines.ts';
import type { ListedLine, LogRow } from '../../server/src/protocol/index.ts';

export const lineText = (line: ListedLine): string =>
  `${distanceText(line.deltaMs)}  ${line.source}  ${fileAndLine(line.uri, line)}`;

export const logText = ({ name, uri, line, status }: LogRow): string =>
  `${name}  ${status ?? `${distanceText(line?.deltaMs ?? NaN)}  ${fileAndLine(uri, line)}`}`;
