export function writeLogs(folder: string): void;
