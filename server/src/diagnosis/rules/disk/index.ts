import type { Rule } from '../../rule.ts';
import { directoriesSwapped } from './directoriesSwapped.ts';
import { directoryMissing } from './directoryMissing.ts';
import { fileLocked } from './fileLocked.ts';
import { diskFull } from './full.ts';
import { diskIoError } from './ioError.ts';
import { noPermission } from './noPermission.ts';
import { diskReadOnly } from './readOnly.ts';
import { slowFsync } from './slowFsync.ts';

/** Rules for a full, broken or slow disk, and for directories that the server cannot use. */
export const diskRules: readonly Rule[] = [
  diskFull,
  diskIoError,
  diskReadOnly,
  noPermission,
  directoryMissing,
  fileLocked,
  directoriesSwapped,
  slowFsync,
];
