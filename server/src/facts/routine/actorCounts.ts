// Counts the actors of one message in a flood and before it, and finds the one that has most of the excess.
import { ACTOR_KINDS, type ActorKind, actorsIn } from '../../log/actors.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';

/** A record, by its first line. */
export interface Citation {
  readonly dated: DatedLog;
  readonly line: number;
  readonly at: number;
}

/** One value at one place of the message. */
export interface ActorCount {
  readonly kind: ActorKind;
  readonly value: string;
  during: number;
  before: number;
  /** Its earliest record in the flood. */
  first: Citation | undefined;
}

/** A place in the message, such as that of its second address. */
interface Place {
  readonly kind: ActorKind;
  readonly counts: Map<string, ActorCount>;
  /** Whether the words before it say that it is the sender. */
  readonly isSender: boolean;
  /** Set once rare values had to make room. Counts are then too low. */
  isLossy: boolean;
}

/** Who is behind a flood. At most one of the two is set. */
export interface Attribution {
  readonly leader?: ActorCount;
  /** How many values share it. With `atLeast`, there were too many to keep. */
  readonly spread?: { readonly kind: ActorKind; readonly count: number; readonly atLeast: boolean };
}

const MAX_VALUES = 10_000;
const MAX_PLACES = 12;
/** Of two that are equally busy, one has a little more than half by chance. */
const MIN_SHARE = 0.55;
const BEFORE_SENDER = /(?:from|client|ip|rhost|remote\w{0,8}|session at)\W{1,4}(?:[\w.-]{1,80}\/)?$/i;
/** The last part of a path, if it has a number, as that of a sequential znode has. */
const NUMBERED_CHILD = /(?<=.)\/[^/\d]{0,200}\d[^/]{0,200}$/;

/** Counts in bounded memory. */
export class ActorCounts {
  during = 0;
  before = 0;
  readonly #places = new Map<string, Place>();
  readonly #clientOf: (session: string) => string | undefined;
  readonly #onlyValue: string | undefined;

  /** A session counts as its client, if that is known. With `onlyValue`, no other is counted, so that it is exact. */
  constructor(clientOf: (session: string) => string | undefined, onlyValue?: string) {
    this.#clientOf = clientOf;
    this.#onlyValue = onlyValue;
  }

  get isLossy(): boolean {
    return this.#places.values().some(({ isLossy }) => isLossy);
  }

  /** Counts a record of the flood, or without a citation one from before it. */
  add(message: string, citation: Citation | undefined): void {
    if (citation) this.during++;
    else this.before++;
    const seen = { address: 0, user: 0, session: 0, path: 0 };
    for (const { kind, value, start } of actorsIn(message)) {
      const name = `${kind} ${seen[kind]++}`;
      const count = (placeName: string, counted: string): void => {
        const place = this.#places.get(placeName) ?? this.#addPlace(placeName, kind, message.slice(0, start));
        if (place && counted === (this.#onlyValue ?? counted)) countAt(place, counted, citation);
      };
      count(name, kind === 'session' ? (this.#clientOf(value) ?? value) : value);
      if (kind === 'path') count(`${name} parent`, value.replace(NUMBERED_CHILD, '/'));
    }
  }

  #addPlace(name: string, kind: ActorKind, textBefore: string): Place | undefined {
    if (this.#places.size === MAX_PLACES) return undefined;
    const isSender = kind === 'user' || (kind === 'address' && BEFORE_SENDER.test(textBefore));
    const place = { kind, counts: new Map<string, ActorCount>(), isSender, isLossy: false };
    this.#places.set(name, place);
    return place;
  }

  /** Returns the highest count of a value, at any place. */
  countOf(value: string): ActorCount | undefined {
    return [...this.#places.values()]
      .flatMap(({ counts }) => counts.get(value) ?? [])
      .sort((a, b) => b.during - a.during)[0];
  }

  /** `scale` is the length of the flood, divided by that of the time that was counted before it. */
  attribution(scale: number): Attribution {
    const excessOf = ({ during, before }: Pick<ActorCount, 'during' | 'before'>): number =>
      during - before * scale;
    const places = [...this.#places.values()].sort(
      (a, b) =>
        ACTOR_KINDS.indexOf(a.kind) - ACTOR_KINDS.indexOf(b.kind) || Number(b.isSender) - Number(a.isSender),
    );
    // What never varies, such as the server's own address, is only part of the message.
    const varying = places.filter(({ counts }) => counts.size > 1);
    const hasVariedSenders = varying.some(({ kind }) => kind === 'address' || kind === 'user');
    const candidates = places.filter(
      (place) => varying.includes(place) || (place.isSender && !hasVariedSenders),
    );
    const minExcess = Math.max(0, MIN_SHARE * excessOf(this));
    for (const { counts } of candidates) {
      const leader = counts.values().find((count) => excessOf(count) > minExcess);
      if (leader) return { leader };
    }
    const place = varying.find(({ kind }) => kind !== 'session');
    if (!place) return {};
    const { kind, counts, isLossy } = place;
    const count = isLossy ? MAX_VALUES : [...counts.values()].filter(({ during }) => during > 0).length;
    return count > 1 ? { spread: { kind, count, atLeast: isLossy } } : {};
  }
}

function countAt(place: Place, value: string, citation: Citation | undefined): void {
  let count = place.counts.get(value);
  if (!count) {
    // What came before the flood never displaces what is in it.
    if (place.counts.size >= MAX_VALUES && !citation) return;
    if (place.counts.size >= 2 * MAX_VALUES) forgetRarerHalf(place);
    count = { kind: place.kind, value, during: 0, before: 0, first: undefined };
    place.counts.set(value, count);
  }
  if (!citation) {
    count.before++;
    return;
  }
  count.during++;
  if (!count.first || citation.at < count.first.at) count.first = citation;
}

function forgetRarerHalf(place: Place): void {
  const totalOf = ({ during, before }: ActorCount): number => during + before;
  const rarestFirst = [...place.counts.values()].sort((a, b) => totalOf(a) - totalOf(b));
  for (const { value } of rarestFirst.slice(0, MAX_VALUES)) place.counts.delete(value);
  place.isLossy = true;
}
