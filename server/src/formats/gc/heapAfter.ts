import { HEAP_AFTER_GC, type Measure } from '../../log/measure.ts';

const heapAfter: Measure = {
  unit: 'bytes',
  kind: 'level',
  // Only lines that contain this text are parsed, as in `900M->800M`.
  texts: ['->'],
  read: ({ kind, detail, fields: { afterKb } }) =>
    kind === 'pause' && !detail && typeof afterKb === 'number'
      ? { subject: 'heap', value: afterKb * 1024 }
      : undefined,
};

/** Returns the one measure that a GC log offers: heap use after each GC. */
export const measureOfGc = (name: string): Measure | undefined =>
  name === HEAP_AFTER_GC ? heapAfter : undefined;
