/**
 * The colours of the editor's theme. Colour is never the only cue: each state also has a pattern, position or
 * label.
 */
export interface Theme {
  readonly background: string;
  readonly text: string;
  readonly muted: string;
  readonly line: string;
  readonly blue: string;
  readonly red: string;
  readonly orange: string;
  readonly yellow: string;
  readonly purple: string;
  readonly green: string;
  readonly focus: string;
  readonly selection: string;
  readonly font: string;
  readonly isLight: boolean;
  readonly isHighContrast: boolean;
  /** The fill for a server that is running but not serving. */
  readonly unavailable: CanvasPattern | string;
  /** The fill for a server whose process is down. */
  readonly down: CanvasPattern | string;
}

/** Reads the colours from the page's CSS variables, which VS Code updates. */
export function readTheme(context: CanvasRenderingContext2D): Theme {
  const style = getComputedStyle(document.body);
  const colour = (name: string, fallback: string): string =>
    style.getPropertyValue(`--vscode-${name}`).trim() || fallback;
  const { classList } = document.body;
  const isHighContrast = classList.contains('vscode-high-contrast');
  const isLight = classList.contains('vscode-light') || classList.contains('vscode-high-contrast-light');
  const background = colour('editor-background', isLight ? '#ffffff' : '#1f1f1f');
  const text = colour('editor-foreground', isLight ? '#1f1f1f' : '#cccccc');
  const orange = colour('charts-orange', '#d18616');
  const red = colour('charts-red', '#f14c4c');
  return {
    background,
    text,
    muted: colour('descriptionForeground', text),
    line: isHighContrast ? '#808080' : colour('editorIndentGuide-background1', '#80808055'),
    blue: colour('charts-blue', '#3794ff'),
    red,
    orange,
    yellow: colour('charts-yellow', '#cca700'),
    purple: colour('charts-purple', '#b180d7'),
    green: colour('charts-green', '#89d185'),
    focus: colour('focusBorder', '#0078d4'),
    selection: colour('editor-selectionBackground', '#264f78'),
    font: style.getPropertyValue('--vscode-font-family').trim() || 'sans-serif',
    isLight,
    isHighContrast,
    unavailable: stripes(context, orange, background, false) ?? orange,
    down: stripes(context, red, background, true) ?? red,
  };
}

const TILE_SIZE = 8;

/** Creates a pattern of diagonal lines, crossed if `isCrossed`. */
function stripes(
  context: CanvasRenderingContext2D,
  colour: string,
  background: string,
  isCrossed: boolean,
): CanvasPattern | null {
  const tile = document.createElement('canvas');
  tile.width = TILE_SIZE;
  tile.height = TILE_SIZE;
  const tileContext = tile.getContext('2d');
  if (!tileContext) return null;
  tileContext.fillStyle = background;
  tileContext.fillRect(0, 0, TILE_SIZE, TILE_SIZE);
  tileContext.strokeStyle = colour;
  tileContext.lineWidth = isCrossed ? 1 : 2;
  tileContext.beginPath();
  for (const shift of [-TILE_SIZE, 0, TILE_SIZE]) {
    tileContext.moveTo(shift - 1, TILE_SIZE + 1);
    tileContext.lineTo(shift + TILE_SIZE + 1, -1);
    if (!isCrossed) continue;
    tileContext.moveTo(shift - 1, -1);
    tileContext.lineTo(shift + TILE_SIZE + 1, TILE_SIZE + 1);
  }
  tileContext.stroke();
  return context.createPattern(tile, 'repeat');
}
