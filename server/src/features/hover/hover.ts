import type { Hover, Position } from 'vscode-languageserver-types';
import { type RecordWithNeighbours, tokenAt } from '../../log/lineSource.ts';
import type { Token } from '../../log/token.ts';
import type { HoverContext } from './context.ts';
import { explainEndpoint } from './endpoint.ts';
import { explainFact, explainWithoutContext } from './fact.ts';
import type { Popup } from './popup.ts';
import { explainSession } from './session.ts';
import { explainTimestamp } from './timestamp.ts';
import { explainTouches } from './touches.ts';
import { explainZxid } from './zxid.ts';

/**
 * Explains the token at a position as Markdown, or returns undefined if there is none. Pass `locatedToken` if
 * it is known.
 */
export function hover(
  context: HoverContext,
  position: Position,
  locatedToken = tokenAt(context.source, context.dialect, position),
): Hover | undefined {
  if (!locatedToken) return undefined;
  const { token, recordContext } = locatedToken;
  return toHover(token, position.line, render(token, position.line, recordContext, context));
}

/**
 * Explains a token that means the same in any log. Returns undefined if clocks, settings or other logs
 * matter.
 */
export function zoneIndependentHover(
  { token }: { readonly token: Token },
  { line }: Position,
  popup?: Popup,
): Hover | undefined {
  if (token.kind === 'touches') return toHover(token, line, explainTouches(token.touches, popup));
  const text = token.kind === 'fact' ? explainWithoutContext(token.explanation, popup) : undefined;
  return text === undefined ? undefined : toHover(token, line, text);
}

const toHover = (token: Token, line: number, value: string): Hover => ({
  contents: { kind: 'markdown', value },
  range: { start: { line, character: token.start }, end: { line, character: token.end } },
});

function render(
  token: Token,
  line: number,
  recordContext: RecordWithNeighbours | undefined,
  context: HoverContext,
): string {
  switch (token.kind) {
    case 'session':
      return explainSession(
        token.id,
        { line, character: token.start, record: recordContext?.record },
        context,
      );
    case 'zxid':
      return explainZxid(token.zxid, context);
    case 'touches':
      return explainTouches(token.touches, context.popup);
    case 'timestamp':
      return explainTimestamp(token.stamp, recordContext, context);
    case 'endpoint':
      return explainEndpoint(token, line, recordContext?.record.stamp, context);
    case 'fact':
      return explainFact(token.explanation, line, recordContext, context);
  }
}
