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
 * All known syntaxes of tcpmon's text export. If two fit a file equally well, the first wins. E precedes F,
 * which would read E's quotes as part of a name. F precedes L, because host lines without integer suffixes
 * fit both but belong to F.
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
