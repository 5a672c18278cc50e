export function elementById(id: string): HTMLElement {
  const found = document.getElementById(id);
  if (!found) throw new Error(`The page has no ${id}`);
  return found;
}

/** Returns the 2D context of the canvas with this id. */
export function canvasContext(id: string): CanvasRenderingContext2D {
  const context = (elementById(id) as HTMLCanvasElement).getContext('2d');
  if (!context) throw new Error('This window cannot draw');
  return context;
}

/** Resizes a canvas, at the screen's pixel density. */
export function resize(context: CanvasRenderingContext2D, width: number, height: number): void {
  const ratio = window.devicePixelRatio;
  context.canvas.width = Math.round(width * ratio);
  context.canvas.height = Math.round(height * ratio);
  context.canvas.style.width = `${width}px`;
  context.canvas.style.height = `${height}px`;
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
}

/** Creates an element. Strings become text, never markup. */
export function createElement(tag: string, className: string, ...children: (Node | string)[]): HTMLElement {
  const created = document.createElement(tag);
  created.className = className;
  created.append(...children);
  return created;
}
