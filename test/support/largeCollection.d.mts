export function enlargeArchives(folder: string): void;
