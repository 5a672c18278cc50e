import { runRounds } from './commands.mjs';
import { durationFigure, FIRST_ANSWER_MS, median } from './figures.mjs';
import { correlator, startServer } from './fiveLogs.mjs';
import { reformattedFolder, warmPageCache } from './folders.mjs';

/** The same records in the layouts of other programs and log collectors. */
const LAYOUTS = [
  {
    name: "Kafka's layout",
    file: 'zookeeper.log',
    format: 'zookeeper',
    firstLine: ({ date, time, level, className, message }) =>
      `[${date} ${time}] ${level} ${message} (${className.replace(/^o\.a\.z\.s\./, 'org.apache.zookeeper.server.')})`,
  },
  {
    name: '`kubectl logs --timestamps`',
    file: 'zookeeper.log',
    format: 'zookeeper',
    firstLine: ({ line, date, time }) => `${date}T${time.replace(',', '.')}118260Z ${line}`,
    continuation: (line, { date, time }) => `${date}T${time.replace(',', '.')}118260Z ${line}`,
  },
  {
    name: 'application logs',
    file: 'orders.log',
    format: 'other',
    firstLine: ({ date, time, level, message }) =>
      `${date} ${time} ${level} [worker-1] com.example.Orders - ${message}`,
  },
];

/** Times the first correlation of five logs in each layout, and reports the slowest. */
export async function layouts({ size, dir, server: program, rounds }) {
  const medians = [];
  for (const layout of LAYOUTS) {
    const logs = { ...reformattedFolder(size, dir, layout), format: layout.format };
    warmPageCache(logs.logs);
    const times = await runRounds(rounds, async (round) => {
      const server = await startServer(program, logs, { ids: false });
      const { took } = await correlator(server, logs, 4000 + round)();
      await server.stop();
      return took;
    });
    medians.push(median(times));
  }
  const label = 'Editor: first correlation, slowest of the Kafka, `kubectl` and application layouts';
  return [durationFigure(label, Math.max(...medians), FIRST_ANSWER_MS)];
}
