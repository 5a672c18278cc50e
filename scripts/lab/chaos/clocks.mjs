// The clocks of the lab's hosts. A step changes only what a host's programs read, through host/steppedClock.c.
import { writeFileSync } from 'node:fs';
import { packetOffsets } from './capture.mjs';

const OFFSET_FILE = '/srv/clock-offset';

export class Clocks {
  /** @type {import('./truth.mjs').Step[]} */
  steps = [];

  /** @param {import('../host.mjs').Host} host */
  install(host) {
    writeFileSync(host.path(OFFSET_FILE), Buffer.alloc(4));
  }

  /** @param {import('../host.mjs').Host} host @param {number} seconds */
  step(host, seconds) {
    const at = Date.now();
    this.steps.push({ host: host.name, at, ms: seconds * 1000 });
    const offset = Int32Array.of(this.offsetMs(host.name, at) / 1000);
    // The programs have mapped the file, so it must not be truncated.
    writeFileSync(host.path(OFFSET_FILE), offset, { flag: 'r+' });
  }

  /** How far a host's clock is ahead at a true time. @param {string} name @param {number} at */
  offsetMs(name, at) {
    return this.steps
      .filter((step) => step.host === name && step.at <= at)
      .reduce((sum, { ms }) => sum + ms, 0);
  }

  /** Puts a capture on its host's clock, because the kernel has dated its packets. @param {string} name @param {Buffer} pcap */
  shiftCapture(name, pcap) {
    for (const start of packetOffsets(pcap)) {
      const seconds = pcap.readUInt32LE(start);
      const at = seconds * 1000 + pcap.readUInt32LE(start + 4) / 1000;
      pcap.writeUInt32LE(seconds + this.offsetMs(name, at) / 1000, start);
    }
    return pcap;
  }
}
