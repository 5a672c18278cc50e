import { answerProperties } from './answers.ts';
import { binaryProperties } from './binaryFiles.ts';
import { dateProperties } from './dates.ts';
import { exportProperties } from './exports.ts';
import { logProperties } from './logs.ts';
import type { Property } from './property.ts';
import { textParserProperties } from './writtenTexts.ts';
import { znodeProperties } from './znodes.ts';

/** All property tests. */
export const properties: readonly Property[] = [
  ...dateProperties,
  ...textParserProperties,
  ...logProperties,
  ...exportProperties,
  ...binaryProperties,
  ...znodeProperties,
  ...answerProperties,
];
