/**
 * The texts of system errors, by their number on Linux. The first is glibc's in English. The others are musl's, or
 * Chinese from glibc and Windows, which Java prints on a host with such a locale. A port in use
 * has more languages, because it tells a second start from an outage. Negative numbers are from `getaddrinfo`.
 */
const TEXTS: Readonly<Record<number, readonly [english: string, ...translations: string[]]>> = {
  1: ['Operation not permitted', '不允许的操作', '此項操作並不被允許'],
  2: ['No such file or directory', '没有那个文件或目录', '沒有此一檔案或目錄'],
  5: ['Input/output error', '输入/输出错误', '輸入/輸出錯誤'],
  12: ['Cannot allocate memory', '无法分配内存', '無法配置記憶體'],
  13: ['Permission denied', '权限不够', '拒絕不符權限的操作'],
  16: ['Device or resource busy', '设备或资源忙', '裝置或系統資源忙碌中'],
  23: ['Too many open files in system', '系统中打开的文件过多', '系統中太多的開啟檔案'],
  24: ['Too many open files', '打开的文件过多', '開啟太多檔案', 'No file descriptors available'],
  28: [
    'No space left on device',
    '设备上没有空间',
    '裝置上已無多餘空間',
    '磁盘空间不足',
    '磁碟的空間不足',
    '磁碟空間不足',
  ],
  30: ['Read-only file system', '只读文件系统', '唯讀的檔案系統'],
  32: ['Broken pipe', '断开的管道', '管線損壞'],
  98: [
    'Address already in use',
    '地址已在使用',
    '地址已被使用',
    '地址已使用',
    '位址已經有在使用',
    'Address in use',
    'Adresa je užívána',
    'Adressen er allerede i brug',
    'Die Adresse wird bereits verwendet',
    'La dirección ya se está usando',
    'Osoite on jo käytössä',
    'Adresse déjà utilisée',
    'A cím már használatban van',
    'Indirizzo già in uso',
    'アドレスは既に使用中です',
    '주소가 이미 사용 중입니다',
    'Adressen er allerede i bruk',
    'Adres is al in gebruik',
    'Adres jest już w użyciu',
    'Endereço já em uso',
    'Адрес уже используется',
    'Adressen redan upptagen',
    'Adres zaten kullanımda',
    'Адресу вже використано',
    'Địa chỉ đang được dùng',
  ],
  99: [
    'Cannot assign requested address',
    '无法指定被请求的地址',
    '无法分配被请求的地址',
    '無法指定所需的位址',
  ],
  101: ['Network is unreachable', '网络不可达', '無法接觸網路'],
  103: ['Software caused connection abort', '由软件导致的连接断开', '軟體造成連線中斷'],
  104: ['Connection reset by peer', '连接被对方重设', '连接被对方重置', '連線被對方重設'],
  105: ['No buffer space available', '没有可用的缓冲区空间', '沒有可用的緩衝空間了'],
  110: ['Connection timed out', '连接超时', '連線超過時間'],
  111: ['Connection refused', '拒绝连接', '连接被拒绝', '連線被拒絕'],
  112: ['Host is down', '主机关闭', '遠端系統已停機了'],
  113: ['No route to host', '没有到主机的路由', '找不到通往該主機的路由路徑'],
  116: ['Stale file handle', '过旧的文件控柄', '失效文件句柄', '過舊的檔案控柄'],
  117: ['Structure needs cleaning', '结构需要清理', '結構需要清理'],
  122: ['Disk quota exceeded', '超出磁盘限额', '磁碟配額已滿'],
  [-2]: ['Name or service not known', '未知的名称或服务', '名稱或服務未知'],
  [-3]: ['Temporary failure in name resolution', '域名解析暂时失败', '解析名稱時發生暫時性錯誤'],
};

/** A whole run of Chinese text. A system error is never part of a longer sentence. */
const CHINESE_RUN = '[\\u4e00-\\u9fff][\\u4e00-\\u9fff/]*';

/** Matches such a run, or a translation in another language. None has a special character. */
function translationPattern(): RegExp {
  const all = Object.values(TEXTS).flatMap(([, ...others]) => others);
  const notChinese = all.filter((text) => !/^[\u4e00-\u9fff]/.test(text));
  return new RegExp([...notChinese, CHINESE_RUN].join('|'), 'g');
}

let translations: RegExp | undefined;

/**
 * The number of a system error, as C, Python, Rust, Java and Netty log it. A small number after "error" alone,
 * or a negative one, may be any program's own code.
 */
const NUMBERED =
  /\b(?:errno ?[=: ] ?|os error |error=(?=\d+, )|failed with error\(-|(?<!Len )error (?=9[89]|1\d\d))(\d{1,3})\b/gi;

let englishTexts: ReadonlyMap<string, string> | undefined;

/**
 * Puts the system errors in a text into English, so that rules need to know only that. A logged number gives its
 * error whatever the language. Not for quoting.
 */
export function withEnglishErrors(text: string): string {
  const translated = inWordsOfGlibc(text);
  return translated.replace(NUMBERED, (logged, number: string) => {
    const [english] = TEXTS[Number(number)] ?? [];
    return english === undefined || translated.includes(english) ? logged : `${logged} ${english}`;
  });
}

const inWordsOfGlibc = (text: string): string =>
  text.replace((translations ??= translationPattern()), (run) => {
    englishTexts ??= new Map(
      Object.values(TEXTS).flatMap(([english, ...others]) =>
        others.map((other) => [other, english] as const),
      ),
    );
    return englishTexts.get(run) ?? run;
  });

export const hasChineseError = (text: string): boolean =>
  text.match(new RegExp(CHINESE_RUN, 'g'))?.some((run) => inWordsOfGlibc(run) !== run) ?? false;

/** Returns all texts of the system error that has this English text, or else only that text. */
export const inEveryLanguage = (text: string): readonly string[] =>
  Object.values(TEXTS).find(([english]) => english === text) ?? [text];
