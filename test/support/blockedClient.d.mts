import type { TimedText } from './noisyLogs.mjs';

export const COMMAND: string;
export const COMPLAINT: string;
export function loginThatRuns(at: number, command: string): TimedText[];
export function blockedClientLogs(): Record<string, string>;
