import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Case } from './caseFiles.ts';
import { Product } from './product.ts';
import { Terminal } from './terminal.ts';

const MAX_PROCESSES = 8;

/** Calls `visit` for each case, one per core, in a temporary folder whose name gives nothing away. */
export async function visitCases<Each extends Case>(
  cases: readonly Each[],
  dist: string,
  visit: (each: Each, product: Product) => Promise<void>,
): Promise<void> {
  const queue = cases.entries();
  const work = async (): Promise<void> => {
    const terminal = new Terminal(dist);
    const parent = realpathSync(mkdtempSync(join(tmpdir(), 'case-')));
    try {
      for (const [index, each] of queue) {
        if (process.stderr.isTTY) process.stderr.write(`${index + 1} of ${cases.length}\r`);
        // Answers may name the folder above `logs`, so it has the same name in every run.
        const folder = join(parent, String(index), 'case', 'logs');
        await each.writeTo(folder);
        await visit(each, new Product(terminal, folder, each.truth));
      }
    } finally {
      terminal.close();
      rmSync(parent, { recursive: true, maxRetries: 5 });
    }
  };
  await Promise.all(Array.from({ length: Math.min(availableParallelism(), MAX_PROCESSES) }, work));
}
