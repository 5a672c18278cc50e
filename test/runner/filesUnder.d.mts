export function filesUnder(folder: string, name: RegExp, without?: string[]): string[];
