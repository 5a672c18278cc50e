// Measures how much text the frames of tcpmon's raw data print to, without printing them. scripts/kernel.mjs
// compiles it into src/decoders/tcpmon/measureKernelBytes.ts; src/decoders/tcpmon/measureKernel.ts lays out its memory. It must
// agree with what src/decoders/tcpmon/socketPrinter.ts and counterPrinters.ts print: test/decoders/tcpmon/measureKernel.test.ts
// and ordinaryFrames.test.ts compare them.

export { setCounterKinds, setEmptyHost, setEmptyNic } from './counters';
export { measureFrames } from './frames';
export { measureCounters, measureSockets, second, stoppedAt, stoppedAtOdd } from './items';
export { setSocketLayout } from './sockets';
