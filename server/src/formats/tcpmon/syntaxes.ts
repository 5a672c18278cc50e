import { syntaxA } from './dialectA.ts';
import { syntaxB } from './dialectB.ts';
import { syntaxC } from './dialectC.ts';
import { syntaxD } from './dialectD.ts';
import { syntaxD2 } from './dialectD2.ts';
import { syntaxE } from './dialectE.ts';
import { syntaxF } from './dialectF.ts';
import { syntaxL } from './dialectL.ts';
import type { ExportSyntax } from './exportSyntax.ts';

/**
 * All dialects of tcpmon's text. If two fit a file equally well, the first wins: E's quotes could be part of
 * F's names, and host lines without integer suffixes belong to F rather than L.
 */
export const syntaxes: readonly ExportSyntax[] = [
  syntaxD,
  syntaxD2,
  syntaxE,
  syntaxF,
  syntaxC,
  syntaxL,
  syntaxA,
  syntaxB,
];
