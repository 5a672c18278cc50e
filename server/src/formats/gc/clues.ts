import type { Clue } from '../../log/format.ts';

/** Startup lines in which a JVM describes itself and its collector. The first group captures the value. */
export const CLUE_PATTERNS: readonly (readonly [name: string, pattern: RegExp])[] = [
  // ostream.cpp of JDK 7 and 8:
  // `OpenJDK 64-Bit Server VM (25.131-b12) for linux-amd64 JRE (1.8.0_131-b12), built on …`
  ['JDK', /^(?:OpenJDK|Java HotSpot\(TM\)).{0,60}? VM .{0,80}? JRE \(([^)]{1,60})\)/],
  // gcInit.cpp since JDK 16: `[gc,init] Version: 17.0.15+6-Debian (release)`
  ['JDK', /\[gc,init *\] Version: (\S{1,80})/],
  // Azul's Zing: `0.092: [GCHH : Zing release : 1.8.0-zing_19.07.0.0-b3-product-linux-X86_64 ]`
  ['JDK', /\[GCHH *: *Zing release *: *(\S{1,80})/],
  ['Collector', /\[gc *\] Using (\w[\w -]{1,40}?)\s*$/],
  ['Collector', /^CommandLine flags: .{0,4000}?-XX:\+Use(\w{1,30}GC)\b/],
];

/** Finds the version and the collector of the JVM in the first lines of a GC log. */
export function cluesIn(lines: readonly string[]): Clue[] {
  const clues: Clue[] = [];
  lines.forEach((text, line) => {
    for (const [name, pattern] of CLUE_PATTERNS) {
      const value = pattern.exec(text)?.[1];
      if (value === undefined || clues.some((clue) => clue.what === name && clue.value === value)) continue;
      clues.push({ what: name, value, line });
    }
  });
  return clues;
}
