export * from '../../files/findPauses.ts';
