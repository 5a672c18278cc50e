import type { Product } from '../product.ts';

const MAX_SENTENCES = 2;
/** A row of a block has a label, and a gap after it. */
const CONTINUATION = /^ {4}\S(?!.{0,18}\S {2})/;

/** Lists the headlines of more than two sentences in the default answer. This holds for every case. */
export async function longHeadlines(product: Product): Promise<string[]> {
  const { stdout } = await product.run(['incidents', product.input]);
  return stdout
    .split(/^(?=#\d)/m)
    .slice(1)
    .map((block) => {
      const [first = '', ...rows] = block.split('\n');
      return [
        first,
        ...rows.slice(
          0,
          rows.findIndex((row) => !CONTINUATION.test(row)),
        ),
      ].join(' ');
    })
    .filter((headline) => headline.replace(/“[^”]*”/g, '“”').split(/\.\s+(?=\S)/).length > MAX_SENTENCES)
    .map((headline) => `has the headline "${headline}"`);
}
