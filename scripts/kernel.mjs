// Compiles the AssemblyScript in server/kernel to WebAssembly with SIMD. The bytes are embedded in a TypeScript
// file, so that builds and tests need no compiler.
import { readFile, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import asc from 'assemblyscript/asc';

const KERNEL = fileURLToPath(new URL('../server/kernel/', import.meta.url));
export const TARGET = new URL('../server/src/reading/kernel/kernelBytes.ts', import.meta.url);

/** Compiles the kernel and returns the text of its generated file. Throws with the compiler's output. */
export async function kernelText() {
  const outputs = new Map();
  const { error, stderr } = await asc.main(
    [
      'scan.ts',
      '--outFile',
      'kernel.wasm',
      '--optimizeLevel',
      '3',
      '--shrinkLevel',
      '0',
      '--noAssert',
      '--runtime',
      'stub',
      '--importMemory',
      '--enable',
      'simd',
    ],
    {
      readFile: (name) => readFile(KERNEL + name, 'utf8').catch(() => null),
      writeFile: (name, content) => void outputs.set(name, content),
      listFiles: () => [],
    },
  );
  if (error) throw new Error(`${stderr.toString()}\n${error.message}`);
  const lines =
    Buffer.from(outputs.get('kernel.wasm'))
      .toString('base64')
      .match(/.{1,100}/g) ?? [];
  return [
    '/** server/kernel/scan.ts, compiled by `npm run kernel`: WebAssembly with SIMD. */',
    'export const KERNEL_BYTES =',
    `${lines.map((line) => `  '${line}'`).join(' +\n')};`,
    '',
  ].join('\n');
}

if (process.argv[1] === fileURLToPath(import.meta.url)) await writeFile(TARGET, await kernelText());
