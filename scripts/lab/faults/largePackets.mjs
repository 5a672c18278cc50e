// A fault for the lab: the hosts use jumbo frames, and the switch port of one follower does not.
import { LOGS } from '../server.mjs';
import { sleep } from '../wait.mjs';

const JUMBO_MTU = 9000;
const PATH_MTU = 1500;

/** Runs the printed pings. The small ones must pass, and the large ones must be sent and lost. */
async function ping({ servers: [server], takeCommand }) {
  const { output } = await server.run(takeCommand());
  const losses = [...output.matchAll(/ (\d+)% packet loss/g)].map(([, percent]) => percent);
  if (losses.join() !== '0,100' || output.includes('error'))
    throw new Error(`The pings do not show the fault: ${output}`);
}

/** @returns {import('./index.mjs').Fault} */
function jumboFrames() {
  let ends;
  return {
    name: 'jumbo-frames',
    title: 'The switch port of a follower drops jumbo frames',
    cause: 'network/large-packets',
    capturesPackets: true,
    async prepare({ ensemble }) {
      for (const server of ensemble.servers) {
        server.limitPacketSize(JUMBO_MTU);
        // A bridge forwards offloaded packets of any size.
        await server.runOrThrow(`ip link set eth0 mtu ${JUMBO_MTU} gso_max_segs 1`);
      }
    },
    async provoke({ ensemble, workload }) {
      const leader = await ensemble.leader();
      const follower = ensemble.servers.find((server) => server !== leader);
      ends = [leader, follower];
      for (const server of ends)
        await server.runOrThrow(
          `tcpdump -U -i eth0 -s 96 -Z root -w ${LOGS}/quorum.pcap 'tcp port 2888' &>/dev/null &`,
        );
      await sleep(5000);
      follower.limitPacketSize(PATH_MTU);
      await workload.createMarkers(leader, 1, Buffer.alloc(90_000));
      await follower.waitForLog('Exception when following the leader');
      await sleep(30_000);
    },
    handlers: [
      { sentence: /^Ping server \d from server \d /, act: ping },
      {
        sentence: /^If only the large ones are lost, lower the MTU of both hosts /,
        act: () => Promise.all(ends.map((server) => server.runOrThrow(`ip link set eth0 mtu ${PATH_MTU}`))),
      },
    ],
  };
}

export const largePacketFaults = [jumboFrames()];
