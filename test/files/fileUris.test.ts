import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { it } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { canonicalUri, pathOfUri, uriOfFile } from '../../server/src/files/fileUris.ts';

it('file URIs name the same files as those of Node, and convert back to their paths', () => {
  const paths = [
    '/c/node-8/zookeeper.log.3',
    '/c/.cache/a..b/zk_1.out',
    '/c/a b/100%.log',
    '/c/日志 (1)/zookeeper.log',
    '/c/what?/#1~2.log',
    '/',
  ];
  for (const path of paths.map((name) => resolve(name).replace(/^\w:/, 'c:'))) {
    const uri = uriOfFile(path);
    assert.equal(uri, canonicalUri(pathToFileURL(path).href));
    assert.equal(pathOfUri(uri), path);
    assert.equal(fileURLToPath(uri), path);
  }
  assert.equal(pathOfUri(`${uriOfFile('/c')}/../d`), pathOfUri(uriOfFile('/d')));
  assert.throws(() => pathOfUri('untitled:log'));
});

it("every spelling of a URI becomes VS Code's", () => {
  const spellings: Record<string, string[]> = {
    'file:///c%3A/Logs%20%281%29/a.log': ['file:///C:/Logs%20(1)/a.log', 'file:/C%3a/Logs (1)/a.log'],
    'file:///%E6%95%85/~a%2Bb%40c': ['file:///故/~a+b@c', 'file://localhost/%e6%95%85/%7Ea+b@c'],
    'file://wsl%24/Share/a.log': ['file://WSL$/Share/a.log'],
    'file:///100%25/a%23b#zk(1)': ['file:///100%/a%23b#zk(1)'],
    'log-lens-bundle:/c%3A/a.zip%21/b.log': ['log-lens-bundle:///C:/a.zip!/b.log'],
    'untitled:Untitled (1)': [],
  };
  for (const [canonical, others] of Object.entries(spellings))
    for (const uri of [canonical, ...others]) assert.equal(canonicalUri(uri), canonical);
});
