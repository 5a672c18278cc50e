/** A process that holds a socket open. */
export interface SocketOwner {
  /** The process name, which the kernel truncates to 15 bytes. */
  readonly name: string;
  readonly pid: number;
  readonly fd: number;
}

/**
 * Parses a Process tag: `cmd:java;pid:5283;fd:167`, repeated with `;` in between. Empty if the tag is
 * damaged.
 */
export function parseOwners(text: string): SocketOwner[] {
  const owners: SocketOwner[] = [];
  for (const match of text.matchAll(/(?:^|;)cmd:(.{0,255}?);pid:(\d{1,20});fd:(\d{1,20})(?=;cmd:|$)/g)) {
    owners.push({ name: match[1] ?? '', pid: Number(match[2]), fd: Number(match[3]) });
  }
  return owners;
}

/**
 * Lists a socket's processes: `java`, or `nginx ×4` if four workers share it. Undefined if there are none.
 */
export function ownerNames(text: string | undefined): string | undefined {
  if (!text) return undefined;
  const counts = new Map<string, number>();
  for (const { name } of parseOwners(text)) counts.set(name, (counts.get(name) ?? 0) + 1);
  if (counts.size === 0) return undefined;
  return [...counts].map(([name, count]) => (count > 1 ? `${name} ×${count}` : name)).join(', ');
}
