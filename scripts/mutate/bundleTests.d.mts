import type { Plugin } from 'esbuild';

export function bundleTests(
  files: string[],
  folder: string,
  plugins?: Plugin[],
): Promise<Map<string, string>>;
export function withSourcePaths(text: string, file: string): string;
