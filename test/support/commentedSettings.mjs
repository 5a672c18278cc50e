import { seeded } from '../../scripts/random.mjs';

/** Writes a settings file with random comments, line ends and commas. Each of our settings may be absent or empty. */
export function commentedSettings(seed) {
  const random = seeded(seed);
  const pick = (...choices) => choices[Math.floor(random() * choices.length)];
  let count = 0;
  const gap = () => pick('', ' ', '\n  ', ` // note ${count++}, "a": {\n`, `/* 备注 ${count++} } */`);
  const object = (entries) => {
    const comma = entries.length > 0 ? pick('', ',') : '';
    const texts = entries.map(([key, value]) => `${gap()}"${key}"${gap()}:${gap()}${value}${gap()}`);
    return `{${texts.join(',')}${comma}${gap()}}`;
  };
  const some = (entries) => entries.filter(() => random() < 0.7);
  const settings = some([
    ['editor.tabSize', '2'],
    [
      'logLens.zones',
      object(
        some([
          ['zk-1', '"UTC"'],
          ['zk-2', '"UTC"'],
        ]),
      ),
    ],
    ['logLens.clockOffsets', object(some([['zk-1', '"0ms"']]))],
    ['logLens.servers', object([])],
  ]);
  return (pick('', '\ufeff') + gap() + object(settings) + gap()).replaceAll('\n', pick('\n', '\r\n'));
}
