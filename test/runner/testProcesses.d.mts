export function groupByProcess(files: readonly string[]): string[][];
export function needsOwnProcess(file: string): boolean;
export const TEST_ENVIRONMENT: Readonly<Record<string, string>>;
export const V8_FLAGS: string[];
