import { only } from '../../log/lists.ts';
import type { BusyClient, SessionsAnswer } from '../../protocol/session.ts';

const MAX_CLIENTS = 10;
const MAX_NAMES = 3;

/** Counts sessions by the address of their client, or without one by its name. */
export class ClientCounts {
  readonly #sessions = new Map<string, number>();
  /** The applications at each address. */
  readonly #names = new Map<string, Set<string>>();
  readonly #withoutAddress = new Set<string>();
  #total = 0;
  #unknown = 0;

  add(address: string | undefined, name: string | undefined): void {
    const key = address ?? name;
    this.#total++;
    if (key === undefined) {
      this.#unknown++;
      return;
    }
    this.#sessions.set(key, (this.#sessions.get(key) ?? 0) + 1);
    if (address === undefined) this.#withoutAddress.add(key);
    else if (name !== undefined) this.#names.set(key, (this.#names.get(key) ?? new Set<string>()).add(name));
  }

  /** Returns the number of clients, and those with the most sessions in descending order. */
  finish(): Pick<SessionsAnswer, 'newSessions' | 'unknownClientSessions' | 'clientCount' | 'busiestClients'> {
    this.#joinNamesToAddresses();
    return {
      newSessions: this.#total,
      unknownClientSessions: this.#unknown,
      clientCount: this.#sessions.size,
      busiestClients: this.#busiest(),
    };
  }

  /** Newer servers log an address only for some sessions of an application. */
  #joinNamesToAddresses(): void {
    for (const name of this.#withoutAddress) {
      const address = only([...this.#names].filter(([, names]) => names.has(name)))?.[0];
      if (address === undefined) continue;
      this.#sessions.set(address, (this.#sessions.get(address) ?? 0) + (this.#sessions.get(name) ?? 0));
      this.#sessions.delete(name);
    }
  }

  #busiest(): BusyClient[] {
    const best: [key: string, sessions: number][] = [];
    for (const entry of this.#sessions) {
      const place = best.findLastIndex(([, sessions]) => sessions >= entry[1]) + 1;
      if (place === MAX_CLIENTS) continue;
      best.splice(place, 0, entry);
      best.length = Math.min(best.length, MAX_CLIENTS);
    }
    return best.map(([key, sessions]) =>
      this.#withoutAddress.has(key)
        ? { names: [key], sessions }
        : { address: key, names: [...(this.#names.get(key) ?? [])].slice(0, MAX_NAMES), sessions },
    );
  }
}
