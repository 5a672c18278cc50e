import { t } from '#translate';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { markedQuote } from '../../output/assistant.ts';
import { cellText, isCodeCell, type OutputBlock } from '../../output/blocks.ts';
import { visibleText } from '../../protocol/visibleText.ts';
import { detailSections, znodeBlocks } from '../znodes/znodeBlocks.ts';
import { parseZnodePath, znodes } from '../znodes/znodes.ts';
import { joinWithinLimit, untrustedTextNote } from './answerText.ts';
import { stringArgument, type ToolInput } from './input.ts';
import { formatLocation, type ToolContext } from './toolContext.ts';

/** Implements the `znodes` tool. */
export async function znodesAnswer(context: ToolContext, input: ToolInput): Promise<string> {
  const { snapshot, control } = context;
  const path = stringArgument(input, 'path');
  const answer = await znodes(snapshot, parseZnodePath(path), { signal: control.signal });
  const zone = mostCommonZone(await snapshot.ensemble(control.signal));
  const style = { zone, nameOf: (uri: string) => formatLocation(context, { uri }) };
  const details = path === undefined ? [] : detailSections(answer, style);
  const blocks = [
    ...znodeBlocks(answer, style),
    ...details.flatMap(({ title, table }) => [{ text: title }, table]),
  ];
  return joinWithinLimit([untrustedTextNote()], blocks.flatMap(linesOf).map(visibleText), (omitted) =>
    t('… {0} more. Set "path" to a subtree.', omitted),
  );
}

/** Labels each cell, and puts a path last, because its mark holds to the end of the line. */
function linesOf(block: OutputBlock): string[] {
  if ('heading' in block) return [block.heading];
  if (!('rows' in block)) return 'text' in block ? [block.text] : [];
  return block.rows.map((row) =>
    [
      '',
      ...row.flatMap((cell, column) =>
        isCodeCell(cell) || cell === '' ? [] : t('{0}: {1}', block.columns[column] ?? '', cellText(cell)),
      ),
      ...row.filter(isCodeCell).map(({ code }) => markedQuote(code)),
    ].join('  '),
  );
}
