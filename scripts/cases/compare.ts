import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { buildCommit } from './builds.ts';
import type { Case } from './caseFiles.ts';
import { complaintCommand, witnessesCommand } from './checks/correlate.ts';
import type { Product } from './product.ts';
import type { Check, Truth } from './truth.ts';
import { visitCases } from './visitCases.ts';

/** Prints how the answers of the build in `dist` differ from those of a commit. Returns how many cases differ. */
export async function compare(cases: readonly Case[], dist: string, commit: string): Promise<number> {
  const other = buildCommit(commit);
  const before = new Map<Case, string>();
  await visitCases(cases, join(other, 'dist'), async (each, product) => {
    const saved = join(
      other,
      'answers',
      fingerprintOf(product.folder, [each.truth, commandsOf(each.truth, product)]),
    );
    if (!existsSync(saved)) write(saved, await transcriptOf(each.truth, product));
    before.set(each, readFileSync(saved, 'utf8'));
  });
  const folder = mkdtempSync(join(tmpdir(), 'log-lens-answers-'));
  let changed = 0;
  try {
    await visitCases(cases, dist, async (each, product) => {
      const after = await transcriptOf(each.truth, product);
      if (after === before.get(each)) return;
      changed++;
      write(join(folder, 'before', each.name), before.get(each) ?? '');
      write(join(folder, 'after', each.name), after);
    });
    const diff = [
      '--no-pager',
      'diff',
      '--no-index',
      '--no-prefix',
      '--text',
      '--unified=1',
      'before',
      'after',
    ];
    if (changed > 0) spawnSync('git', diff, { cwd: folder, stdio: 'inherit' });
  } finally {
    rmSync(folder, { recursive: true });
  }
  return changed;
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

/** Lists `incidents`, `clocks`, and the other commands that the checks are about. */
function commandsOf({ checks }: Truth, { input }: Product): (readonly string[])[] {
  const commandOf = (check: Check): readonly string[] => {
    if (check.check === 'text') return check.run;
    if (check.check === 'complaint') return complaintCommand(check);
    if (check.check === 'witnesses') return witnessesCommand(check);
    if (check.check === 'session') return ['session', check.id, input];
    if (check.check === 'trigger') return ['unusual', input];
    return [['serving', 'starts', 'history'].includes(check.check) ? 'nodes' : 'incidents', input];
  };
  const commands = [['incidents', input], ['clocks', input], ...checks.map(commandOf)];
  return [...new Map(commands.map((args) => [args.join(' '), args])).values()];
}

async function transcriptOf(truth: Truth, product: Product): Promise<string> {
  let text = '';
  for (const args of commandsOf(truth, product)) {
    const { stdout, stderr } = await product
      .run(args)
      .catch((error: unknown) => ({ stdout: '', stderr: String(error) }));
    text += `$ log-lens ${args.join(' ')}\n${stdout}${stderr}\n`;
  }
  return text.replaceAll(dirname(product.folder), '');
}

/** Hashes all that an answer depends on, apart from the build: the logs, and how it was asked for. */
function fingerprintOf(folder: string, question: unknown): string {
  const hash = createHash('sha1').update(JSON.stringify(question));
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()) {
    const path = join(folder, name);
    if (statSync(path).isFile()) hash.update(name).update(readFileSync(path));
  }
  return hash.digest('hex');
}
