export function checkLeaderIsNamed(words: string, leader: number, size: number): string | undefined;
