import type { CorrelateOptions, CorrelateParams, Correlation } from '../../protocol/correlation.ts';
import type { FindingAtLine } from '../../protocol/incidents.ts';
import { correlate } from '../correlate/correlate.ts';
import { finishCorrelation } from '../correlate/finishCorrelation.ts';
import { correlationText } from './correlationText.ts';
import { type ToolInput, numberArgument, stringArgument, parseAt } from './input.ts';
import { type ToolContext, finishReading } from './toolContext.ts';

/** Implements the `correlate` tool. */
export async function correlateAnswer(context: ToolContext, input: ToolInput): Promise<string> {
  const seconds = numberArgument(input, 'windowSeconds');
  const start = parseAt(context, stringArgument(input, 'at') ?? '');
  const params = { ...start, ...(seconds !== undefined && { windowMs: seconds * 1000 }) };
  return correlationText(context, await finalCorrelation(context, params), 'tool');
}

/** Correlates all logs, and waits for every part of the answer. `finding` replaces the one of that moment. */
export async function finalCorrelation(
  context: ToolContext,
  params: CorrelateParams,
  finding?: FindingAtLine,
): Promise<Correlation> {
  const { snapshot, control } = context;
  const options: CorrelateOptions = { provisional: false, scope: 'workspace' };
  await finishReading(context);
  const correlation = await correlate(snapshot, { ...params, ...options }, [], control);
  return finishCorrelation(correlation, snapshot, { ...control, before: true, finding });
}
