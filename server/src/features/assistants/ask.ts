import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { hasSecret } from '../../log/secrets.ts';
import { markLogText } from '../../output/assistant.ts';
import { maskedNote } from '../../output/secrets.ts';
import type { AskAnswer, AskParams } from '../../protocol/assistants.ts';
import { maskerOf } from '../../workspace/masker.ts';
import { incompleteLines } from '../../workspace/partlyRead.ts';
import { snapshotOfText } from '../../workspace/pastedText.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { TooManyFiles } from '../../workspace/workspace.ts';
import { limitedNotes } from './answerText.ts';
import { correlateAnswer } from './correlateAnswer.ts';
import { incidentsAnswer } from './incidentsAnswer.ts';
import { validateInput, type ToolInput, stringArgument } from './input.ts';
import { mergeAnswer } from './mergeAnswer.ts';
import { nodesAnswer } from './nodesAnswer.ts';
import { recordsAnswer } from './recordsAnswer.ts';
import { searchAnswer } from './searchAnswer.ts';
import { sessionAnswer } from './sessionAnswer.ts';
import { type ToolContext, unreadNote } from './toolContext.ts';
import { type ToolName, tools } from './tools.ts';
import { unusualAnswer } from './unusualAnswer.ts';
import { znodesAnswer } from './znodesAnswer.ts';

const toolHandlers: Readonly<Record<ToolName, (context: ToolContext, input: ToolInput) => Promise<string>>> =
  {
    incidents: incidentsAnswer,
    unusual: unusualAnswer,
    correlate: correlateAnswer,
    nodes: nodesAnswer,
    session: sessionAnswer,
    records: recordsAnswer,
    search: searchAnswer,
    merge: mergeAnswer,
    znodes: znodesAnswer,
  };

/** Puts what was not read above a tool's answer, unless the answer has it in its own place. */
const withAccount = (text: string, snapshot: Snapshot): string =>
  [...limitedNotes(incompleteLines(snapshot)).filter((line) => !text.includes(line)), text].join('\n');

const isTool = (name: string): name is ToolName => Object.hasOwn(tools, name);

/**
 * Answers an assistant's question as text, including errors. `openLogs` is called only after the input is
 * validated. Rejects only with the signal's reason or {@link TooManyFiles}.
 */
export async function ask(
  openLogs: () => Promise<ToolContext>,
  { tool, input }: AskParams,
): Promise<AskAnswer> {
  let context: ToolContext | undefined;
  try {
    if (!isTool(tool))
      throw new CannotAnswer(
        t('Unknown tool {0}. Available tools: {1}.', tool, Object.keys(tools).join(', ')),
      );
    const validatedInput = validateInput(tools[tool], input);
    context = await openLogs();
    const pastedText = tool === 'incidents' ? stringArgument(validatedInput, 'text') : undefined;
    if (pastedText !== undefined)
      context = { ...context, snapshot: await snapshotOfText('text', pastedText, context.snapshot.settings) };
    const { snapshot, names } = context;
    if (
      snapshot.logs.length + snapshot.otherLogs.length === 0 &&
      tool !== 'session' &&
      pastedText === undefined
    )
      return {
        text: markLogText(
          withAccount(
            [t('No logs found under {0}.', names.base), unreadNote(context)].join('\n').trim(),
            snapshot,
          ),
        ),
      };
    const text = markLogText(withAccount(await toolHandlers[tool](context, validatedInput), snapshot));
    const shouldMask = snapshot.settings.masksSecrets && hasSecret(text);
    return { text: shouldMask ? `${maskerOf(snapshot)(text)}\n${maskedNote()}` : text };
  } catch (error) {
    context?.control.signal?.throwIfAborted();
    if (error instanceof TooManyFiles) throw error;
    const message = error instanceof Error ? error.message : String(error);
    return { text: markLogText(message), isError: true };
  }
}
