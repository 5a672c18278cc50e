export function explainTrialStart(stderr: string): string | undefined;
