export function commentedSettings(seed: number): string;
