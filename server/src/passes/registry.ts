import { clientLines, clientLinesOfParts } from './clientLines.ts';
import { indexOfParts, indexPass } from './indexLog.ts';
import { warningTimes } from './warningTimes.ts';
import type { Pass } from './pass.ts';
import { pauseLengths } from './pauseLengths.ts';
import { scanLog } from './scanLog.ts';
import { serverFacts } from './serverFacts.ts';
import { serverMessages } from './serverMessages.ts';
import { sessions, sessionsInParts } from './sessions.ts';
import { templateTable } from './templateTable.ts';

const registered = {
  clientLines,
  clientLinesOfParts,
  index: indexPass,
  indexOfParts,
  pauseLengths,
  warningTimes,
  scanLog,
  serverFacts,
  serverMessages,
  sessions,
  sessionsInParts,
  templateTable,
};

export type PassName = keyof typeof registered;

/** The result type of a pass, by its name. */
export type PassResult<Name extends PassName> =
  (typeof registered)[Name] extends Pass<infer Result> ? Result : never;

/** All passes over a log. */
export const passes: { readonly [Name in PassName]: Pass<PassResult<Name>> } = registered;
