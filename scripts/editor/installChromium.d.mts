/** What the search for a browser needs from the system. */
export interface Machine {
  /** The browser that the user chose. */
  readonly named?: string | undefined;
  readonly isRoot: boolean;
  /** Playwright's command, and the executable that it downloads. */
  readonly playwright: { readonly script: string; readonly browser: string };
  readonly find: (program: string) => string | undefined;
  readonly run: (command: string, args: string[], options?: { env: NodeJS.ProcessEnv }) => Promise<string>;
  readonly report: (line: string) => void;
}

export function findOrInstallChromium(machine: Machine): Promise<string>;
