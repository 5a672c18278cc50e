const SIMPLE_ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\u0007',
  b: '\b',
  f: '\f',
  v: '\v',
};

const NUMERIC_ESCAPE = /\\(?:x([\da-fA-F]{2})|u([\da-fA-F]{4})|U([\da-fA-F]{8})|([0-7]{3}))/y;

/** Unquotes a string written by Go's strconv.Quote. Text without quotes is returned unchanged. */
export function goUnquoted(text: string): string {
  if (text.length < 2 || !text.startsWith('"') || !text.endsWith('"')) return text;
  const end = text.length - 1;
  let unquoted = '';
  let from = 1;
  for (let at = text.indexOf('\\', from); at >= 0 && at + 1 < end; at = text.indexOf('\\', from)) {
    unquoted += text.slice(from, at);
    NUMERIC_ESCAPE.lastIndex = at;
    const next = text.charAt(at + 1);
    const code = /[xuU0-7]/.test(next) ? NUMERIC_ESCAPE.exec(text) : null;
    unquoted += code ? characterOf(code) : (SIMPLE_ESCAPES[next] ?? next);
    from = at + (code?.[0].length ?? 2);
  }
  return unquoted + text.slice(from, end);
}

function characterOf([, x, u, U, octal]: RegExpExecArray): string {
  const code = octal === undefined ? parseInt(x ?? u ?? U ?? '', 16) : parseInt(octal, 8);
  return code <= 0x10ffff ? String.fromCodePoint(code) : '\ufffd';
}
