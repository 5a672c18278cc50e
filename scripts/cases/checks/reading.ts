import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Product } from '../product.ts';
import { type Failures, wrong } from './failure.ts';

/** A reader's time zone in which no site was recorded. */
export const DISTANT_ZONE = 'Asia/Tokyo';

/** The console of a Java program, which may be left out as a copy of its log file. */
const CONSOLE_LINE = /\.sh\[\d+\]:/;

/** Checks that `merge` has every line of each `HOST/syslog`, and that all logs end in the hour before `collected`. */
export async function* checkReading(
  { collected }: { readonly collected: number },
  product: Product,
): Failures {
  const merged = new Set<string>();
  const ends = new Map<string, number>();
  for (const { file, line, endLine, instant } of await product.merge([], DISTANT_ZONE)) {
    for (let number = line; number <= endLine; number++) merged.add(`${join(file)}:${number}`);
    ends.set(file, instant);
  }
  for (const file of readdirSync(product.folder).map((host) => join(host, 'syslog'))) {
    if (!existsSync(join(product.folder, file))) continue;
    const lines = readFileSync(join(product.folder, file), 'utf8').trimEnd().split('\n');
    const lost = lines.findIndex(
      (text, index) => !merged.has(`${file}:${index + 1}`) && !CONSOLE_LINE.test(text),
    );
    if (lost >= 0) yield wrong(`loses ${file}:${lost + 1}`);
  }
  for (const [file, end] of ends) {
    const minutes = (end - collected) / 60_000;
    // A package manager's log may end at any time.
    if (!file.includes('dpkg') && (minutes > 2 || minutes < -55))
      yield wrong(`${file} ends ${Math.round(minutes)} min from when it was collected`);
  }
}
