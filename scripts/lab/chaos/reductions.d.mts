type Files = Readonly<Record<string, string>>;

export function isServerLog(path: string): boolean;
export function reductionsOf(files: Files, seed: number): Record<string, Files>;
