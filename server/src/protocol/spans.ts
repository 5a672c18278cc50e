/** Formats a duration without its sign: `21 ms`, `0.6 s`, `19.2 s`, `12 min`, `3 h 5 min`, `2 d 4 h`. */
export function formatSpan(ms: number): string {
  const span = Math.abs(ms);
  if (span < 99.5) return `${roundedText(span, span < 10 ? 1 : 0)} ms`;
  if (span < 9999.5) return `${roundedText(span / 1000, 3)} s`;
  if (span < 59_950) return `${roundedText(span / 1000, 1)} s`;
  const seconds = Math.round(span / 1000) * 1000;
  if (seconds < 3_600_000) return formatInTwoUnits(seconds, 60_000, 'min', 1000, 's');
  if (seconds < 86_400_000) return formatInTwoUnits(seconds, 3_600_000, 'h', 60_000, 'min');
  return formatInTwoUnits(seconds, 86_400_000, 'd', 3_600_000, 'h');
}

function formatInTwoUnits(
  span: number,
  largeUnitMs: number,
  largeName: string,
  smallUnitMs: number,
  smallName: string,
): string {
  const whole = Math.floor(span / largeUnitMs);
  const rest = Math.floor((span - whole * largeUnitMs) / smallUnitMs);
  return rest === 0 ? `${whole} ${largeName}` : `${whole} ${largeName} ${rest} ${smallName}`;
}

/** Formats a signed time difference for a column: `+0.021 s`, `−1.300 s`, `+12 min 4 s`, `±0`. */
export function formatDelta(ms: number): string {
  if (Math.abs(ms) < 0.0005) return '±0';
  const sign = ms < 0 ? '−' : '+';
  const span = Math.abs(ms);
  if (span < 9999.5) return `${sign}${(span / 1000).toFixed(3)} s`;
  if (span < 59_950) return `${sign}${(span / 1000).toFixed(1)} s`;
  return `${sign}${formatSpan(span)}`;
}

/** Rounds a number and drops trailing zeros: `0.60` gives `0.6`. */
function roundedText(value: number, digits: number): string {
  return String(Number(value.toFixed(digits)));
}

/** Formats the duration of an incident: `7 s`, `12.9 s`, `3 min 2 s`. */
export const formatDuration = (ms: number): string =>
  ms < 60_000 ? `${Number((ms / 1000).toFixed(1))} s` : formatSpan(ms);
