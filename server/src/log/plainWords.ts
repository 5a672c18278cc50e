// Tells the words, names and numbers of a command line from generated secrets.

/** For each letter from a to z, the letters that often follow it in English and in the names of programs. */
const FOLLOWERS =
  'bcdefgiklmnprstuvwxy aeilorsuyb acehiklnortuy abdeiorsu abcdefgilmnpqrstuvwxy aefiklorstuy aeghilnorsu aeiortu abcdefglmnoprstvxz aeou aeis adeilostuy abeimopqsu acdefgiknostuvxy abcdfgiklmnoprstuvwx aehiloprstu lu acdegikmnorstuvwy acehiklnopqstuwy acehilorstuwy abcdefgilmnoprst aeio aehinor einpty nps aekno'.split(
    ' ',
  );

/** An abbreviation such as `hdfs` may have any letters. */
const MAX_ABBREVIATION = 5;
/** So may a longer name in lower case, such as `irqbalance`, where a unit, a package or a file is expected. */
const MAX_NAME = 11;
const MAX_WORD = 32;

/** Whether letters read as one word, or as several in camel case. A compound has one unusual pair at its joint. */
function isWord(letters: string): boolean {
  if (
    letters.length > MAX_WORD ||
    !/^(?:[A-Z]+|(?:[a-z]{2,}|[a-z]$)?(?:[A-Z][a-z]{2,})*(?:Ms|Id)?)$/.test(letters)
  )
    return false;
  let unusualPairs = 0;
  for (const word of letters.split(/(?<=[a-z])(?=[A-Z])/).map((part) => part.toLowerCase()))
    for (let at = 1; at < word.length; at++)
      if (!FOLLOWERS[word.charCodeAt(at - 1) - 'a'.charCodeAt(0)]?.includes(word.charAt(at))) unusualPairs++;
  return unusualPairs <= 1 || letters.length <= MAX_ABBREVIATION;
}

const NUMBER = /^(?:\d{1,10}(?:[kmgt](?:i?b?|bit|bps)|[mun]?s|sec|min|[hd])?|0x[\da-f]{1,16})$/i;
/** `k8s`, `enp0s3`, `nvme0n1p2`, and programs that read as no word. */
const SYSTEM_NAME = /^(?:[a-z]{1,4}\d\d?[a-z]\d?(?:[fp]\d)?|ip6tables|chpasswd)$/;

/** A name with a number, such as `kafka2`, has no capitals. */
const isPlainPart = (part: string): boolean =>
  NUMBER.test(part) || SYSTEM_NAME.test(part) || isWord(part.replace(/^([a-z]+)\d{1,3}$/, '$1'));

/** Short options, those of the JVM, timestamps, IPv6 and MAC addresses, systemd's limits, and the names of ZooKeeper's data files. */
const KNOWN_FORMS =
  /^-(?:[a-zA-Z]{1,4}$|[a-zA-Z]\d{1,5}$|D(?=[a-z])|X(?:m[xsn]|ss)|XX:[+-]?Use\w{1,20}GC$)|\d{4}-\d\d-\d\dT[\d:.]{5,18}Z?|(?<![\w:])(?:[\da-f]{0,4}:){2,7}[\da-f]{0,4}(?!\w)|^(?:CPU|IO)(?:Quota|Weight|Shares)=\d{0,5}%?$|\b(?:log|snapshot)\.[\da-f]{1,16}\b/g;
const PUNCTUATION = /[-_./:=,@+*~|&;<>(){}[\]\\…]+|^[!#]$|(?<![a-zA-Z\d])[$^%]|[$%](?![a-zA-Z\d])/;

/** Whether an argument consists only of words, numbers and the punctuation of options, paths and addresses. */
export const isPlainArgument = (argument: string, isName = false): boolean =>
  argument
    .replace(KNOWN_FORMS, '')
    .split(PUNCTUATION)
    .every(
      (part) => isPlainPart(part) || (isName && part.length <= MAX_NAME && /^[a-z]+\d{0,4}$/.test(part)),
    );
