export function programsPage(): string;
