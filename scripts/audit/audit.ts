import { visibleText } from '../../server/src/protocol/visibleText.ts';
import type { Collection } from './collection.ts';
import {
  COLLECTION_INVARIANTS,
  ENSEMBLE_INVARIANTS,
  type Invariants,
  SERVER_INVARIANTS,
} from './invariants.ts';
import { ensemblesOf } from './subjects.ts';

export interface Violation {
  readonly invariant: string;
  /** False if the answer only leaves something out. */
  readonly isFalse: boolean;
  /** The invariant, the claim and the witness, on a line each. */
  readonly text: string;
}

/** Checks all invariants. */
export function audit(collection: Collection): Violation[] {
  const check = <Subject>(invariants: Invariants<Subject>, subject: Subject, owner = {}): Violation[] =>
    Object.entries(invariants).flatMap(([invariant, checksOf]) =>
      checksOf(subject, collection).flatMap(([claim, witness]) => {
        if (!witness) return [];
        const text = `${invariant}\n    claim: ${describe({ ...owner, ...claim })}\n    witness: ${describe(witness)}`;
        return { invariant, isFalse: !invariant.startsWith('omitted:'), text };
      }),
    );
  return [
    ...ensemblesOf(collection).flatMap((ensemble) => [
      ...ensemble.servers.flatMap((server) => check(SERVER_INVARIANTS, server, { node: server.name })),
      ...check(ENSEMBLE_INVARIANTS, ensemble),
    ]),
    ...check(COLLECTION_INVARIANTS, collection),
  ];
}

const TIME_FIELDS = new Set(['from', 'to', 'instant']);
const SHOWN_FIELDS =
  /^(?:node|name|role|state|how|words|reason|uri|line|message|text|count|at(?:Least|Most)Ms)$/;
const MAX_VALUE_LENGTH = 300;

/** Prints the fields that identify a claim or a witness. Times are in UTC, and lines count from 1. */
const describe = (value: object): string =>
  Object.entries(value)
    .flatMap(([name, field]: [string, unknown]) => {
      if (TIME_FIELDS.has(name)) return `${name} ${new Date(Number(field)).toJSON()}`;
      if (name === 'line') return `line ${Number(field) + 1}`;
      return SHOWN_FIELDS.test(name)
        ? `${name} ${visibleText(String(field).slice(0, MAX_VALUE_LENGTH))}`
        : [];
    })
    .join(', ') || 'nothing found';
