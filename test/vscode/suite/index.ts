import * as fs from 'node:fs';
import * as path from 'node:path';
import Mocha from 'mocha';

/** Runs every test file in this folder in the extension host. VS Code calls this and awaits it. */
export async function run(): Promise<void> {
  const mocha = new Mocha({ ui: 'bdd', timeout: 300_000, grep: process.env['LOG_LENS_TEST_GREP'] ?? '' });
  for (const name of fs.readdirSync(__dirname).sort()) {
    if (name.endsWith('.test.js')) mocha.addFile(path.join(__dirname, name));
  }
  const failures: string[] = [];
  const secondsByFile: Record<string, number> = {};
  const stats = await new Promise<Mocha.Stats | undefined>((resolve) => {
    const runner = mocha.run(() => resolve(runner.stats));
    runner.on('test end', ({ file = '', duration = 0 }) => {
      const source = `test/vscode/suite/${path.basename(file, '.js')}.ts`;
      secondsByFile[source] = (secondsByFile[source] ?? 0) + duration / 1000;
    });
    runner.on('fail', (test, error: Error) =>
      failures.push(`${test.fullTitle()}\n${error.stack ?? error.message}`),
    );
  });
  const result = {
    passed: stats?.passes ?? 0,
    failed: stats?.failures ?? 1,
    skipped: stats?.pending ?? 0,
    failures,
    secondsByFile,
  };
  const resultFile = process.env['LOG_LENS_TEST_RESULT'];
  if (resultFile) fs.writeFileSync(resultFile, JSON.stringify(result));
  if (result.failed > 0) throw new Error(`${result.failed} failed`);
}
