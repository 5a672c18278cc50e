#!/bin/sh
# Packs the logs of ZooKeeper, of its clients and of this Linux host, for Log Lens.
#
#   sudo sh log-lens-collect.sh [--since 2d] [--add PATH]... [--data] > HOST.tar.gz
#
# It writes no file, and never runs what it finds. Its only connections send "srvr" and "mntr" to this
# host's ZooKeeper. From a folder it takes only what is named like evidence, and a log only if it is text.
# It takes znodes, and captures that may hold them, only with --data.
# Of configurations, JVM arguments and crash reports it copies only known parts. LOGS AND ADDED FILES MAY HOLD SECRETS.
# The last member, collected.txt, lists what is missing. Without its line "end", the archive is incomplete.
# To review it, read "write_archive" at the end, and part 2. Every file passes through "add_file" there.

set -fu # Names are never expanded as wildcards. There is no -e, so that one bad file costs no other.
unset TZ && export LC_ALL=C PATH="$PATH:/usr/sbin:/sbin"
NL='
'
IFS=$NL # Lists have one item on each line, so paths may contain spaces.
MAX_BYTES=4294967296 MAX_NOTES=200
MAX_CAPTURE_BYTES=1073741824 MAX_PACKET_BYTES=96 # Longer packets hold znodes and passwords.
SERVER_CLASS='org\.apache\.[a-z.]*\.(QuorumPeerMain|ZooKeeperServerMain|HQuorumPeer)'

fail() { printf 'log-lens-collect: %s\n' "$1" >&2; exit 2; }
has() { command -v "$1" >/dev/null; }
matches() { printf '%s\n' "$1" | grep -qE "$2"; }
literal() { printf '%s\n' "$1" | sed 's/[][\\.*^$+?(){}|]/\\&/g'; }
only() { printf '%s\n' "$2" | grep -E "$1"; }
expand() (set +f && for wildcard; do for match in $wildcard; do [ -f "$match" ] && printf '%s\n' "$match"; done; done)
list() { find -H "$@" | sort; }
find_processes() { expand '/proc/[0-9]*/cmdline' | xargs grep -lE "$1" | cut -d/ -f3; }
inode() { stat -Lc %d:%i "$1"; }
absolute() { case $1 in /*) printf '%s\n' "$1" ;; ?*) printf '%s\n' "${cwd%/}/$1" ;; esac }
briefly() { if timeout 5 true; then timeout 5 "$@"; else "$@"; fi; }

# Lists the files that changed within --since. A link has the age of its target.
list_recent() {
  list "$@" ! -type d \( -type l -exec find -L {} -maxdepth 0 ! -type d -mmin "-$minutes" \; -o -mmin "-$minutes" ! -type l -print \)
}
recent_among() { for each in $1; do list_recent "$(readlink -f "${each%/*}/")/${each##*/}"; done; }

# is_new succeeds once for each text.
was_seen() { case $seen in *"$NL$1$NL"*) ;; *) false ;; esac }
is_new() { ! was_seen "$1" && seen=$seen$1$NL; }
unseen() { for each in $1; do [ ! -f "$each" ] || was_seen "$(inode "$each")" || printf '%s\n' "$each"; done; }

# KEY VALUE, and KIND [SUBJECT]. They note what was found and what is missing, for collected.txt.
fact() { is_new "fact $*" && facts="$facts$1: $2$NL"; }
gap() { is_new "gap $*" && gaps="$gaps$1${2:+ $2}$NL"; }

# Tests a path, and notes a gap if permissions hide it.
can_read() {
  [ -r "$1" ] && return
  nearest=$1
  until [ -e "$nearest" ]; do nearest=$(dirname -- "$nearest") || return; done
  if [ -e "$1" ] || [ ! -x "$nearest" ]; then gap unreadable "${1%/}"; fi
  return 1
}

# ---- 1. The tar format. tar itself fails on a growing log, and needs disk space for a command's output.

fill_block() { head -c $(((512 - $1 % 512) % 512)) /dev/zero; }

# NAME SIZE MTIME TYPE. Not every awk can print NUL, so \001 stands in for it.
header_block() {
  NAME=$1 NUMBERS=$(printf '%07o %07o %07o %011o %011o ' 0600 0 0 "$2" "$3") awk -v type="$4" '
    function field(text, width) {
      while (length(text) < width) text = text "\001"
      return substr(text, 1, width)
    }
    BEGIN {
      before = field(ENVIRON["NAME"], 100) ENVIRON["NUMBERS"]
      after = field(type, 101) field("ustar  ", 255)
      for (i = 2; i < 256; i++) byte[sprintf("%c", i)] = i
      for (i = 1; i <= 512; i++) checksum += byte[substr(before "        " after, i, 1)]
      printf "%s%06o\001 %s", before, checksum, after
    }' | tr '\001' '\000'
}

# NAME SIZE MTIME COMMAND... Writes exactly SIZE bytes, even if the command prints more or fewer.
write_member() {
  name=$1 member=$host/${1#/} size=$2 mtime=$3
  shift 3
  if [ ${#member} -ge 100 ]; then
    header_block ././@LongLink ${#member} 0 L
    printf %s "$member"
    fill_block ${#member}
  fi
  skipped=$((size > MAX_BYTES ? size - MAX_BYTES : 0))
  size=$((size - skipped))
  header_block "$member" "$size" "$mtime" 0
  { written=$("$@" | tail -c +$((skipped + 1)) | head -c "$size" | tee /proc/self/fd/4 | wc -c); } 4>&1
  [ "$skipped" -eq 0 ] || gap only-end "$name"
  if [ "$written" -lt "$size" ]; then
    yes '' | head -c $((size - written))
    gap failed "$name"
  fi
  fill_block "$size"
}

# NAME TEXT [MTIME]
write_text() { [ -z "$2" ] || write_member "$1" $((${#2} + 1)) "${3:-$now}" printf '%s\n' "$2"; }

# ---- 2. What may leave the host

# A file that nobody named must have one of these names. Each may end in a number or a date, and be compressed.
ENDING='([._-]?[0-9][0-9T._:-]*)?(\.?(current|old|bak)|\.txt)?(\.(gz|bz2|xz|zst|zip))?$'
LOG_NAME="([./_-]log|\.(out|err|INFO|WARNING|ERROR)|/(stdout|stderr|syslog|messages))$ENDING"
DUMP_NAME="((jstack|[tT]hread[._-]?[dD]ump|/threads|/javacore)[^./]*|\.tdump|/dmesg|/srvr)$ENDING"
BINARY_NAME="(\.(pcap|pcapng|cap)|/tcpmon-dataf)$ENDING"
# No option takes these.
SECRET_NAME='(\.(jks|jceks|p12|pfx|pem|key|env)|_key|shadow-?|[eE]nv\.sh|/core)$'
SECRET_NAME=$SECRET_NAME'|(/id_|/krb5cc|/environ|/core\.[0-9]|\.hprof|([kK]ey|[tT]rust)[sS]tore|keytab|[jJ][aA][aA][sS])[^/]*$'

# Outside logs, only these are copied. Each word is a pattern. First, ZooKeeper's keys without passwords and digests.
KNOWN_KEYS='(server|group|weight|authProvider)\.[0-9]+ version serverId data(Log)?Dir dynamicConfigFile oraclePath tickTime
  (init|sync|globalOutstanding|connectToLearnerMaster)Limit (client|secureClient|observerMaster)Port(Address|ListenBacklog)?
  max(Client)?Cnxns (min|max)SessionTimeout peerType leaderServes election(Alg|PortBindRetry) cnxTimeout serverCnxnFactory
  quorum(CnxnTimeoutMs|ListenOnAllIPs) (standalone|reconfig|sync|extendedTypes|localSessions(Upgrading)?)Enabled skipACL
  autopurge\.(purgeInterval|snapRetainCount) (snap|commitLog)Count (snap|txnLog)SizeLimitInKb preAllocSize forceSync
  fsync\.warningthresholdms snapshot\.(trust\.empty|compression\.method) 4lw\.commands\.whitelist (t|clientT)cpKeepAlive
  admin\.(enableServer|serverAddress|serverPort|idleTimeout) (admin\.|client\.)?portUnification sslQuorum(ReloadCertFiles)?
  ssl\.(quorum\.)?((key|trust)Store\.(location|type)|protocol|enabledProtocols|ciphersuites|clientAuth|hostnameVerification)
  ssl\.(quorum\.)?(allowReverseDnsLookup|clientHostnameVerification|crl|ocsp|handshakeDetectionTimeoutMillis|context\.supplier\.class)
  ssl\.(auth|ssl)Provider client\.certReload admin\.(forceHttps|needClientAuth|commandURL|rateLimiterIntervalInMS|(snapshot|restore)\.enabled)
  watch(ManagerName|erClean(ThreadsNum|Threshold|IntervalInSeconds)) maxInProcessingDeadWatchers bitHashCacheSize throttledOpWaitTime
  nio\.num(Selector|Worker)Threads commitProcessor\.(numWorkerThreads|max(Read|Commit)BatchSize) enableEagerACLCheck emulate353TTLNodes
  znode\.container\.(checkIntervalMs|maxPerMinute|maxNeverUsedIntervalMs) messageTracker\.(BufferSize|Enabled) advancedFlowControlEnabled
  quorum\.auth\.(enableSasl|(learner|server)RequireSasl|kerberos\.servicePrincipal)
  enforce\.auth\.(enabled|schemes) sessionRequireClientSASLAuth kerberos\.remove(Host|Realm)FromPrincipal jute\.maxbuffer
  multiAddress\.(enabled|reachabilityCheck(Enabled|TimeoutMs)) metricsProvider\.(className|httpHost|httpPort) fips-mode
  jvm\.pause\.(monitor|(info|warn)-threshold\.ms|sleep\.time\.ms) (readonlymode|digest)\.enabled audit\.enable enforceQuota
  max(Response|GetChildrenResponse)CacheSize max(BatchSize|WriteQueuePollTime|Concurrent(Snap|Diff)Syncs|TimeToWaitForEpoch)
  request(Throttle(Limit|StallTime|DropStale)|Stale(Latency|Connection)Check) largeRequest(MaxBytes|Threshold) flushDelay
  connection(MaxTokens|TokenFill(Time|Count)|FreezeTime|Drop(In|De)crease|DecreaseRatio) outstandingHandshake\.limit
  (leader|learner)\.(closeSocketAsync|asyncSending) fastleader\.(min|max)NotificationInterval observer\.(reconnect|election\.)DelayMs'
KNOWN_ARGUMENTS='(/[^=:]*/)?java -(server|cp|classpath|jar|verbose:gc) -X(m[nsx]|ss)[0-9]+[kKmMgG]? -Xlog(gc)?:.* -D[A-Za-z0-9_.-]+
  -XX:([+-][A-Za-z0-9]+|[A-Za-z0-9]+=[0-9.]+[kKmMgG]?|ErrorFile=.*) -Dlog(4j2?|back)\.configuration(File)?=(file:)?[^:]*
  -D(zookeeper\.(log\.dir|log\.file|root\.logger)|kafka\.logs\.dir|user\.timezone|jute\.maxbuffer)=.*'
ARGUMENT_LINES='Command.Line: jvm_args: java_command: 1CICMDLINE 2CIUSERARG'
KNOWN_CRASH_LINES='-----+..?([A-Z].)+.?-----+$ (Host|[Tt]ime|elapsed.time|siginfo|rlimit[^:]*|Memory|vm_info): Current.thread
  [0-9](SECTION|TI|XM|XE|LK|ST|CIJAVAVERSION)'

# FILE. Prints it decompressed. gzip -t refuses a zip archive with several files.
unpack() {
  magic=$(od -An -N3 -tx1 "$1")
  case $magic in
    *'1f 8b 08') gzip -dc ;;
    *'42 5a 68') bzip2 -dc ;;
    *'fd 37 7a') xz -dc ;;
    *'28 b5 2f') zstd -dc ;;
    *'50 4b 03') gzip -t && gzip -dc </proc/self/fd/0 ;;
    *) cat ;;
  esac <"$1"
}

# FILE. Judges its first 8 KiB, decompressed: znodes, secret, not-text, crash or text. \002 stands for any binary byte.
# Text has none in its first line, and few later. Truncating an open log leaves zeros before it, and UTF-16 is text.
content_of() {
  { unpack "$1" || printf '\002'; } | head -c 8192 | tr '\000-\006\016-\032\034-\037' '\002' | awk '
    NR == 1 {
      is_data = /^ZK(LG|SN)/
      is_secret = /^(JAVA PROFILE|\177ELF)/
      is_utf16 = /^.?.?.?[ -~]\002[ -~]\002[ -~]\002[ -~]\002[ -~]\002[ -~]\002/
      if (match($0, /^\002+/) && RLENGTH >= 16) $0 = substr($0, RLENGTH + 1)
      is_binary = /\002/
    }
    NR == 1 && /^#$/, /^[^#]/ { is_crash = /^-+ +(S U M M A R Y|T H R E A D) / }
    NR <= 2 && /^0SECTION / { is_crash = 1 }
    { bytes += length($0) + 1; binary_runs += gsub(/\002+/, "") }
    /^-----BEGIN .*PRIVATE KEY|^[a-zA-Z0-9 \t.{]*LoginModule[ \t]+required/ { is_secret = 1 }
    END {
      if (is_data) print "znodes"
      else if (is_secret) print "secret"
      else if (!is_utf16 && (is_binary || binary_runs > bytes / 50)) print "not-text"
      else print (is_crash ? "crash" : "text")
    }'
}

# KIND. Prints the known parts of "settings", of "arguments" or of a "crash" report. Of others, at most the name stays.
keep_known() {
  export KNOWN_KEYS KNOWN_ARGUMENTS ARGUMENT_LINES KNOWN_CRASH_LINES SERVER_CLASS
  awk -v kind="$1" '
    function any(list) { list = ENVIRON[list]; gsub(/[ \n]+/, "|", list); return "(" list ")" }
    function name(text) { return match(text, /^ *(-XX:)?[A-Za-z0-9_.-]+ *[=:][^=]/) ? substr(text, 1, RLENGTH - 1) "***" : "" }
    function argument(word, previous) {
      if (word ~ known_argument || (previous ~ before_name && word ~ /^[^-][^=:]*$/)) return word
      return word ~ /^-/ && name(word) ? name(word) : "***"
    }
    BEGIN {
      known_setting = "^[^!-~]*" any("KNOWN_KEYS") "[ \t=:]"
      known_argument = "^(" any("KNOWN_ARGUMENTS") "|" any("SERVER_CLASS") "|-Dzookeeper[.]" any("KNOWN_KEYS") "=.*)$"
      before_name = "^(java_command:|" any("SERVER_CLASS") ")$"
    }
    { sub(/\r.*/, "") }
    kind == "arguments" { print argument($0, last) }
    kind == "settings" { if (last ~ /^[ \t]*([^#! \t].*)?\\$/) print ""; else print ($0 ~ known_setting ? $0 : name($0)) }
    { last = $0 }
    kind != "crash" { next }
    $0 ~ ("^" any("ARGUMENT_LINES")) {
      for (i = NF; i > ($1 == "Command" ? 2 : 1); i--) $i = argument($i, $(i - 1))
      print
    }
    /^#/ && NR == ++header_lines { print (/"/ ? "#" : $0) } # It quotes commands.
    /^((Native|Java) frames|Java Threads|Heap):/, /^$/ { print; next }
    $0 ~ ("^" any("KNOWN_CRASH_LINES"))'
}

# Prints the line patterns and the paths of a logging configuration in any syntax, as properties.
keep_logging() {
  key='[A-Za-z0-9_.-]+ *[=:] *' braces='[{][^{}"<]*[}]' message='%[-.0-9]*m'
  text="([^\"'<>{}#]|$braces)" to_value="(\" +value)?[\"']? *[=:>][ \"']*"
  property="^[[:space:]]*[a-z0-9]+\.$key([^\"' ].*)?%d.*$message.*"
  element=">[^<>]*%d[^<]*${message}[^<]*</"
  quoted="$text*%d($text|[>#])*$message$text*"
  path="(^|[[:space:].\"'<{,])([fF]ile([nN]ame)?(Pattern)?|zookeeper\.log\.(dir|file))$to_value([^\"'<>{}#,;:@&?=]|$braces)+"
  echo '# Only the line patterns and paths were copied.'
  grep -vE '^[[:space:]]*(#|//)' | grep -oE "$property|$element|$quoted|$path" | sed -nr "
    /%d.*$message/ { s/^[[:space:]]*(>|!.CDATA.|$key)?/pattern=/; s,</\$,,; s/%n.*/%n/; p; d; }
    s/^[^A-Za-z]?([A-Za-z.]+)$to_value(.*(\/|\.log))/\1=\3/p"
}

# For files that the user adds. Cuts each line after the name of a secret, and each web address after its host.
mask() {
  sed -r 's,://[^/ ]*@,://***@,g; s,(https?\\?://[^/?"< ]*)[/?][^"< ]+,\1/***,g; s,(Bearer|Basic) [^"<]+,\1 ***,' |
    awk '
    continues { continues = /\\\r?$/; next }
    /^Environment Variables:/, /^$/ { next }
    !/^server\.[0-9]/ && match(tolower($0), /(pass|pwd|secret|token|superdigest|credential|authorization|webhook|jaas\.config|(api|access|license|private|store)[._-]?key)[a-z0-9._-]*["=:<> \t]/) {
      continues = /\\\r?$/ || /^[ \t]*<([^\/]*$|name>)/
      $0 = /^[ \t]*</ ? "<!-- masked -->" : substr($0, 1, RSTART + RLENGTH - 1) "***"
    }
    { print }'
}

# VERDICT PATHS. Every file that is found is noted. Unless it is also noted as "taken", list_gaps reports it.
note() { [ -z "$2" ] || notes=$notes$(printf '%s\n' "$2" | sed "s/^/$1 /")$NL; }

# KIND PATH [NAME]. KIND is "text", "settings", "logging" or "any". A link is judged by its own name and by its target's.
add_file() {
  [ "$1" != text ] || found=$found$2$NL
  if ! can_read "$2" || [ ! -f "$2" ] || [ ! -s "$2" ] || was_seen "$(inode "$2")"; then
    note taken "$2" # It has a gap of its own, has no content, or is in the archive.
    return 1
  fi
  target=${3:-$(readlink -f "$2")} content=$(content_of "$2") kind=$1
  case $target in */version-2*/*) content=znodes ;; esac
  matches "$2$NL$target" "$SECRET_NAME" && content=secret
  case $content:$1:$wants_data in
    text:* | crash:* | not-text:any:* | znodes:*:true) note taken "$2$NL$target" && is_new "$(inode "$2")" ;;
    *) note "$content" "$2" && return 1 ;;
  esac
  case $content:${2##*/}/${target##*/} in crash:* | *hs_err* | *[:/]javacore*) kind=crash ;; esac
  was_seen "named $(inode "$2")" && kind=named
  # Logs are read before the binary files that follow them, and need the host's time zone.
  [ "$content" = not-text ] && is_new described && write_text collected.txt "$(describe_host)"
  case $content:$kind:${2##*/}/${target##*/}/ in
    not-text:* | znodes:*) copy_input "$target" <"$2" ;;
    *:settings:* | *:crash:*) copy_through "$2" keep_known "$kind" ;;
    *:logging:*) copy_through "$2" keep_logging ;;
    *hs_err* | *.cfg[./]* | *.conf/* | *.properties[./]* | *.xml/* | *.yml/* | *.yaml/* | *.conf[.-][0-9]* | *.*ml[.-][0-9]*)
      copy_through "$2" mask ;;
    *) copy_input "$target" <"$2" ;;
  esac || gap failed "$target"
}

# FILE FILTER...
copy_through() {
  filtered=$(unpack "$1" | tr -d '\000' | { shift && "$@"; }) || return
  write_text "$(printf '%s\n' "$target" | sed -r 's/\.(gz|bz2|xz|zst|zip)$//')" "$filtered" "$(stat -Lc %Y "$1")"
}

# NAME. It measures the open file, because the log may be rotated at any moment.
copy_input() {
  measured=$(stat -Lc '%s %Y' /proc/self/fd/0) || return
  $is_server_done && fact other-folder "${1%/*}"
  write_member "$1" "${measured% *}" "${measured#* }" cat
}

# Prints the gaps, and then each file that was found but not taken. Beyond MAX_NOTES of a kind, it prints their number.
list_gaps() {
  left_behind=$(printf %s "$notes" | sed -r "\\,$SECRET_NAME,s/^other-files/secret/; \\,/version-2/,s/^other-files/znodes/" | awk '
    { path = substr($0, length($1) + 2) }
    !(path in verdict) { paths[++count] = path; verdict[path] = $1 }
    $1 == "taken" || verdict[path] == "other-files" { verdict[path] = $1 }
    END { for (i = 1; i <= count; i++) if (verdict[paths[i]] != "taken") print verdict[paths[i]], paths[i] }')
  printf %s "$gaps$left_behind" | awk -v max=$MAX_NOTES '
    ++count[$1] <= max { print "gap: " $0 }
    END { for (kind in count) if (count[kind] > max) print "gap: " kind " (" (count[kind] - max) ")" }'
}

# ---- 3. Finding logs

# ALLOWED PATHS
add_each() { for each in $2; do add_file "$1" "$each"; done; }

# PATTERN PATHS. Prints the paths that match. The target of a link must match too.
named_like() {
  for each in $(only "$1" "$2"); do
    if [ ! -L "$each" ] || matches "$(readlink -f "$each")" "$1"; then printf '%s\n' "$each"; fi
  done
}

# PATHS. Prints those that continue the name of a known log with another word: a.log.bak or a.log~, but not a.login.
copies_among() {
  printf '%s\n' "$known_logs" - "$1" | awk '
    !is_candidate { logs[$0] = 1; is_candidate = $0 == "-"; next }
    { stem = $0; while (sub(/[^a-z][a-z]*$/, "", stem) && stem != "") if (stem in logs) { print; next } }'
}

# PATTERN PATHS. Adds the text files that match, and the copies of logs.
add_matching() {
  [ -n "$2" ] || return
  note other-files "$2"
  matching=$(named_like "$1" "$2")
  known_logs=$known_logs$NL$(only "$LOG_NAME" "$matching")
  add_each text "$matching"
  for copy in $(copies_among "$2"); do [ -L "$copy" ] || was_seen "$(inode "$copy")" || add_file text "$copy"; done
}

# FOLDER. Notes the recent files in and below it, and the links to folders, which are not followed.
note_tree() {
  note other-files "$(list_recent "$1")"
  note link "$(for link in $(list "$1" -type l); do [ -d "$link" ] && printf '%s\n' "$link"; done)"
}

# Prints the recent files that are named after a log: a.log.1, old/a-1.log.gz, 2024-01/a.log, or gc-7.log for gc-%p.log.
list_related() {
  base=$(printf '%s\n' "${1##*/}" | sed 's/[][*?\\]/\\&/g')
  stem=$(printf '%s\n' "$base" | sed -r '/\.(log|out)/ { s/[._-]*20[0-9]{2}[._-]?[01][0-9].*//; s/gc[._-](pid)?[0-9].*/gc/; }
    s/\.log.*//; s/[._-]*%.*//')
  top=$(printf '%s\n' "${1%/*}" | sed -r 's,/20[0-9]{2}[0-9/._-]*$,,') year='20[0-9][0-9]*'
  places=$(set +f && printf '%s/\n' "${1%/*}" "$top" "$top"/archive* "$top/old" "$top"/20[0-9][0-9]* "$top"/20[0-9][0-9]/[0-9]*)
  for place in $(printf '%s\n' "$places" | sort -u); do
    [ -d "$place" ] && list_recent "$(readlink -f "$place")" -maxdepth 1 \( -name "${base}[!a-z]*" -o -name "$stem.log*" \
      -o -name "$stem$year" -o -name "${stem}[._-]$year" -o -name "${stem}[._-][0-9]*.log*" -o -name "${stem}[._-]pid[0-9]*" \)
  done
}

# Adds a log of any age, and its recent rotations and copies.
add_log() {
  [ -n "$1" ] && can_read "${1%/*}/" && log=$(readlink -f "${1%/*}/") || return
  log=${log%/}/${1##*/}
  add_file text "$log"
  known_logs=$known_logs$NL$(only "$LOG_NAME|/logs?/" "$log")
  add_matching "$LOG_NAME|(/$(literal "${log##*/}")|\.log[._-][^/]*[0-9]|pid[0-9]+)$ENDING" "$(list_related "$log")"
}

# Adds the server's last logs at any age, and its recent ones. Other logs count only in a folder such as zookeeper/logs.
add_log_folder() {
  [ -n "$1" ] && can_read "$1" && folder=$(readlink -f "$1") || return
  add_matching "$LOG_NAME" "$(list "$folder" -maxdepth 1 | grep -E '/((zookeeper(-[a-z-][^/]*)?|gc)\.(log|out)|gc[^/]*\.current)$')"
  files=$(list_recent "$folder" -maxdepth 1)
  owner='([^/]*(zookeeper|kafka)[^/]*|zk[0-9._-]*)'
  if matches "$folder" "/($owner/logs?|logs?/$owner)$"; then
    add_matching "$LOG_NAME" "$files"
    note_tree "$folder"
  else
    add_matching "$LOG_NAME" "$(only '(zookeeper|/(zoo|zk|gc)[0-9._-]|/hs_err)[^/]*$' "$files")"
    note shared-folder "$(named_like "$LOG_NAME" "$files")"
    note other-files "$files"
  fi
}

# PID. Adds the logs that a process has open for writing. The mode of a descriptor is 300 if it does not read too.
add_open_logs() {
  open_logs=''
  for descriptor in $(list "/proc/$1/fd" -type l -perm -200); do
    [ -f "$descriptor" ] || continue
    opened=$(readlink "$descriptor")
    case $opened in */version-2/* | */0[0-9][0-9][0-9][0-9]*.*) continue ;; esac # The data of ZooKeeper, Kafka or RocksDB
    path=$opened
    [ "$(inode "$descriptor")" = "$(inode "$opened")" ] || path=$descriptor # It was deleted, or is in a container.
    open_log="$LOG_NAME|/logs?/.*\.(nd)?jsonl?$|^300:([12]:|.*/logs?/|.*\.(log|out)[^a-z/][^/]*$)"
    if ! matches "$(stat -c %a "$descriptor"):${descriptor##*/}:${opened% (deleted)}" "$open_log"; then
      [ ! -s "$path" ] || note other-files "$path"
    else
      open_logs=$open_logs$path$NL
      if [ "$path" = "$opened" ]; then add_log "$opened"; else add_file text "$path" "/open-$1${opened% (deleted)}"; fi
    fi
  done
}

# FILE. Prints where a configuration of log4j or logback puts rotations, as wildcards. An unknown variable becomes *.
rotation_wildcards() {
  printf '%s\n' "$arguments" | awk '
    /^[ \t]*#/ { next }
    { sub(/<\/.*|[ \t\r]+$/, "") }
    sub(/.*[fF]ile([nN]ame)?Pattern(" value)?[ =">]*/, "") { sub(/["<].*/, ""); if ($0 != "") patterns[$0] = 1; next }
    { sub(/^-D|^property\.|^.*<([pP]roperty|variable) name="/, ""); name = $0; sub(/[ ="].*/, "", name) }
    { sub(/^[^ ="]*(" *value)?[ =">]*/, ""); sub(/["<].*/, ""); values[name] = $0 }
    END {
      for (path in patterns) {
        gsub(/[$]+[{]date:[^}]*[}]/, "%d", path)
        for (step = 0; step < 20 && match(path, /[$][{][^${}]*[}]/); step++) {
          name = substr(path, RSTART + 2, RLENGTH - 3)
          sub(/^sys:/, "", name)
          value = split(name, parts, ":-") > 1 ? parts[2] : "*"
          if (parts[1] in values && !index(values[parts[1]], "{" name "}")) value = values[parts[1]]
          path = substr(path, 1, RSTART - 1) value substr(path, RSTART + RLENGTH)
        }
        while (sub(/%d[{][^}\/]*\//, "%d/%d{", path)) continue
        gsub(/%[0-9]*[di]([{][^}]*[}])?/, "[0-9]*", path)
        print path
      }
    }' "$1" -
}

# FILE. An unknown first folder is taken for that of the open logs. An unknown name could be that of any program.
add_rotations() {
  [ -f "$1" ] && for rotation in $(rotation_wildcards "$1"); do
    case $rotation in
      \*/\** | \*[!/]*) continue ;; # Beside the log, where add_log looks
      */\**) gap rotations "$(readlink -f "$1")" && continue ;;
      \*/*) wildcards=$(for open in $open_logs; do printf '%s\n' "${open%/*}${rotation#?}"; done) ;;
      *) wildcards=$(absolute "$rotation") ;;
    esac
    add_matching "$LOG_NAME|[0-9]$ENDING" "$(recent_among "$(expand "$wildcards")")"
  done
}

add_crash_reports() {
  add_matching "$LOG_NAME" "$(list_recent "$(readlink -f "$1")" -maxdepth 1 \( -name 'hs_err*' -o -name zookeeper.out \))"
}

# PATHS. Prints those with a server's records, which have a time and a level. GC logs and start scripts write none.
server_logs() {
  for each in $(printf '%s\n' "$1" | grep -vE '([^a-z]gc[^a-z/]|audit|hs_err)[^/]*$' | sort -u); do
    [ -f "$each" ] && unpack "$each" | head -c 1048576 | tr -d '\000' | grep -E '[0-9]:[0-9]{2}|[0-9]{10}' |
      grep -qE '(^|[^-])(DEBUG|INFO|WARN|ERROR)' && printf '%s\n' "$each"
  done
}
require_log() { [ -n "$(server_logs "$1")" ] || gap no-server-log "$config"; }

# ---- 4. ZooKeeper

# KEY FILE. Prints the last value of a key, which is a pattern.
setting() { sed -n "s/[[:space:]]*\$//; s/^ *$1 *[=:] *//p" "$2" | tail -n 1; }

# Adds a configuration of log4j or logback, and the logs that it names.
add_logging() {
  add_file logging "$1" || return
  named=$(sed -nr 's|^[^#]*(\.[fF]ile(Name)? *= *)(/[^$]*)$|\3|p; s|.*<[fF]ile>(/[^$<]*)<.*|\1|p' "$1")
  for named_log in $named; do add_log "$named_log"; done
  add_rotations "$1"
  add_log_folder "$(sed -nr 's,^[^#]*zookeeper\.log\.dir( *= *|" *value=")(/[^"]*).*,\2,p' "$1" | tail -n 1)"
}

# Adds zoo.cfg and the files that belong to it. Sets the server's address and port.
add_config() {
  [ ! -f "$1" ] || config=$(readlink -f "${1%/*}/")/${1##*/}
  add_file settings "$1" || return
  config_folder=${config%/*}
  data=$(absolute "$(setting dataDir "$1")")
  dynamic=$(absolute "$(setting dynamicConfigFile "$1")")
  myid=$(can_read "$data/myid" && [ -f "$data/myid" ] && grep -xE '[0-9]+[[:space:]]*' "$data/myid" | tr -cd 0-9)
  write_text "$config_folder/myid" "$myid"
  add_each settings "$dynamic$NL$(list_recent "$config_folder" -maxdepth 1 -name "${1##*/}.dynamic*")"
  for file in log4j.properties log4j2.properties log4j.xml log4j2.xml logback.xml; do add_logging "${1%/*}/$file"; done
  $wants_data && for store in $data $(absolute "$(setting dataLogDir "$1")"); do
    can_read "$store/version-2" && store=$(readlink -f "$store") &&
      for file in $(list "$store/version-2" -type f); do add_file any "$file" "$file"; done
  done

  endpoint=$(setting "server\.$myid" "${dynamic:-$1}" | sed -n 's/.*;//p')
  port=$(setting clientPort "$1")
  port=${port:-${endpoint##*:}}
  address=$(setting clientPortAddress "$1")
  case $endpoint in *:*) address=${address:-${endpoint%:*}} ;; esac
  case $address in '' | 0.0.0.0 | :: | '[::]') address=127.0.0.1 ;; esac
  client_ports="$client_ports $port $(setting secureClientPort "$1")"
  quorum_ports=$quorum_ports$(sed -nr 's/^ *server\.[0-9]+ *[=:][^;]*:([0-9]+):([0-9]+).*/|\1|\2/p' "${dynamic:-$1}" | tr -d '\n')
}

# Adds what one word of a command line, a unit or a start script's settings points to.
follow() {
  value=${1#*=}
  case $1 in
    -Dzookeeper.log.dir=* | -Dkafka.logs.dir=* | ZOO_LOG_DIR=* | LOG_DIR=*) add_log_folder "$(absolute "$value")" ;;
    -Xloggc:* | append:/* | file:/*) add_log "$(absolute "${1#*:}")" ;;
    -Xlog:*:*) add_log "$(absolute "$(printf '%s\n' "$1" | cut -d: -f3 | sed 's/^file=//; s/"//g')")" ;;
    -XX:ErrorFile=/*) add_crash_reports "${value%/*}/" ;;
    -Dlog4j*.configuration*=* | -Dlogback.configurationFile=*) add_logging "$(absolute "${value#file:}")" ;;
    -Duser.timezone=*) fact server-zone "$value" ;;
    ZOOCFGDIR=/*) add_config "$value/zoo.cfg" ;;
    -* | *=*) ;;
    */bin/zkServer.sh | */bin/zookeeper-server-start*) homes=$homes${1%/bin/*}$NL ;;
    *.cfg | *.conf | *.properties) add_config "$(absolute "$1")" ;;
    /*) [ -d "$1" ] && add_config "$1/zoo.cfg" ;;
  esac
}

# Follows the words of a unit or of a script. The file itself is neither run nor added.
follow_file() {
  can_read "$1" && [ -f "$1" ] || return
  words=$(sed -r '/^ *([#;]|Description|EnvironmentFile)/d; s/\\$//
    s/^ *(export +|(ExecStart|Environment|StandardOutput|StandardError)=)//' "$1" |
    xargs printf '%s\n' | awk '{ sub(/^[A-Z_]*(FLAGS|OPTS)=/, ""); gsub(/ +-/, "\n-"); print }')
  for word in $words; do follow "$word"; done
}

# Sends a four-letter command, and adds the answer.
ask_server() {
  if has bash; then
    # shellcheck disable=SC2016 # The inner shell expands its arguments.
    answer=$(briefly bash -c 'exec <>"/dev/tcp/$2/$3" && printf %s "$1" >&0 && cat' - "$1" "$address" "$port")
  else
    answer=$({ printf %s "$1" && sleep 1; } | briefly nc -w 4 -- "$address" "$port")
  fi
  [ -n "$answer" ] || return
  case $answer in *'not in the whitelist'*) ;; *) write_text "$1-$port.txt" "$(date +%FT%T%z)$NL$answer" ;; esac
}

add_running_servers() {
  for pid in $(find_processes 'QuorumPeer|ZooKeeperServerMain'); do
    arguments=$(tr '\000' '\n' <"/proc/$pid/cmdline")
    case ${arguments%%"$NL"*} in *java) ;; *) continue ;; esac
    printf '%s\n' "$arguments" | grep -qxE "$SERVER_CLASS" || continue
    fact server-process "$pid"
    is_new "$(sed -n 's,.*/\(.*\.service\)$,running \1,p' "/proc/$pid/cgroup")"
    write_text "jvm-$pid.args" "$(tr '\n\000' ' \n' <"/proc/$pid/cmdline" | keep_known arguments)"
    found='' config=''
    add_open_logs "$pid"
    if root=$(inode "/proc/$pid/root") && [ "$root" != "$(inode /)" ]; then
      gap container # Its paths are not those of this host.
      continue
    fi
    cwd=/proc/$pid/cwd port=''
    for argument in $arguments; do follow "$argument"; done
    add_crash_reports "$cwd"
    [ -z "$config" ] || fact server-config "$config"
    [ -z "$config_folder" ] || require_log "$open_logs$(recent_among "$found")"
    [ -z "$port" ] || if ask_server srvr; then ask_server mntr; else gap no-answer "$address:$port"; fi
  done
}

# PLACE. Follows a systemd unit, or the folder of an installation.
follow_place() {
  homes=$1 cwd=/
  if [ -f "$1" ]; then
    # shellcheck disable=SC2046 # One argument for each line.
    set -- "$1" $(list "/etc/systemd/system/${1##*/}.d" -name '*.conf')
    homes='' cwd=$(cat "$@" | setting WorkingDirectory -)
    for part in "$@" $(sed -n 's/^EnvironmentFile=-*//p' "$@"); do follow_file "$part"; done
    add_crash_reports "$cwd/"
  fi
  for home in $homes; do
    [ -n "$config" ] || add_config "$home/conf/zoo.cfg" || add_config "$home/zoo.cfg"
    add_log_folder "$home/logs"
  done
  for part in java.env zookeeper-env.sh environment; do follow_file "$(dirname "${config:-/etc/zookeeper/zoo.cfg}")/$part"; done
}

# PLACE. Prints its zoo.cfg, and then its recent server logs. It must run in a subshell, where it adds nothing.
preview() {
  write_member() { :; }
  config='' found=''
  follow_place "$1"
  printf '%s\n' "${config:-/}" "$(server_logs "$(recent_among "$found")")"
}

# Adds the stopped servers that have logged recently. An earlier installation counts only if no server runs.
add_stopped_servers() {
  running=$config_folder silent=''
  units=$(set +f && grep -lE "^[^#]*(zkServer|zookeeper-server-start|$SERVER_CLASS)" \
    /etc/systemd/system/*.service /usr/lib/systemd/system/*.service /lib/systemd/system/*.service | awk -F/ '!names[$NF]++')
  installations=$units$NL/etc/zookeeper$NL$(list /opt /usr/local /srv -maxdepth 1 -name '*zookeeper*' ! -type f)
  for installed in $installations; do
    was_seen "running ${installed##*/}" && continue
    # shellcheck disable=SC2046 # One argument for each line.
    set -- $(preview "$installed")
    other=$(unseen "$1") && shift
    if [ -n "$(unseen "$*")" ]; then
      config='' && follow_place "$installed"
      [ -z "$other" ] || fact server-config "$other"
    elif [ $# = 0 ] && [ -f "$installed" ] && [ -n "$(list /etc/systemd/system -name "${installed##*/}")" ]; then
      silent=$silent$other$NL # Its unit is enabled, or is not from a package.
    fi
  done
  case $facts in *server-config*) for other in $silent; do gap no-server-log "$other"; done ;; esac
  [ -z "$running" ] || return # Otherwise no server runs, or its zoo.cfg is unknown.
  for installed in $installations; do follow_place "$installed"; done
  add_log_folder /var/log/zookeeper
  [ -z "$config$facts" ] || require_log "$found"
}

# A JVM that cannot write to its working folder leaves its crash report in /tmp. It must not pass for another server's.
add_crashes_in_tmp() {
  servers=$(only ^server-config "$facts" | wc -l)
  for report in $(list_recent /tmp/ -maxdepth 1 -name 'hs_err*' -type f); do
    note shared-folder "$report"
    grep -qE "$SERVER_CLASS" "$report" || continue
    owner=$(sed -nr "s,.*$SERVER_CLASS (/[^ ]*).*,\2,p" "$report" | head -n 1)
    [ -z "$config_folder" ] || [ -z "$(unseen "$owner")" ] || continue
    if [ "$servers" -le 1 ]; then
      add_file text "$report"
    elif [ -f "$owner" ]; then
      add_file text "$report" "$(readlink -f "${owner%/*}")/${report##*/}"
    fi
  done
}

# ---- 5. Clients, captures and the host

# Prints the processes that are connected to a client port, or have ZooKeeper's jar open.
find_clients() {
  { cat /proc/net/tcp /proc/net/tcp6; set +f; printf '%s\n' /proc/[0-9]*/fd | xargs ls -ln; } |
    awk -v ports="$client_ports" '
      BEGIN { split(ports, port, " "); for (i in port) is_client_port[sprintf("%04X", port[i])] = 1 }
      $1 ~ /^[0-9]+:$/ && (substr($3, length($3) - 3) in is_client_port) { sockets["socket:[" $10 "]"] = 1 }
      /^\/proc\// { split($0, path, "/") }
      ($NF in sockets) || /\/zookeeper(-[0-9].*)?\.jar( \(deleted\))?$/ { print path[3] }' | sort -u
}

add_clients() {
  for client in $(find_clients); do
    add_open_logs "$client"
    cwd=/proc/$client/cwd arguments=$(tr '\000' '\n' <"/proc/$client/cmdline")
    for logging in $(printf '%s\n' "$arguments" | sed -nr 's/^-[D-]log(4j2?|back|ging)\.config[a-zA-Z]*=(file:)?//p'); do
      add_rotations "$(absolute "$logging")"
    done
    for folder in $(only '/logs?/' "$open_logs" | sed 's,/[^/]*$,,' | sort -u | grep -vx /var/log); do
      note shared-folder "$(named_like "$LOG_NAME" "$(list_recent "$folder" -maxdepth 3)")"
    done
  done
}

# Prints the command line in $arguments without the ports that it excludes. Quorum and election ports become @.
# "@ or @" is one @, and parentheses without @ are dropped. So an "or" or a port that remains may let other traffic in.
reduce_filter() {
  printf '%s \n' "$(printf %s "$arguments" | tr '\n@' ' _')" | sed -r "s/[()]/ & /g; s/[|][|]/ or /g; s/[[:space:]]+/ /g
    s/(not|!) ?(\\([^)]*\\)|((tcp|src|dst) )*port [^ ]+)//g; s/ (tcp (and )?|src |dst )*port (\\( )?/ port /g
    s/ portrange ([0-9]+-($quorum_ports)|($quorum_ports)-[0-9]+) / @ or /g
    :number
    s/( port ([0-9a-z]+ or )*|@ or )($quorum_ports) /\\1@ /; t number
    s/ port @/ @/g; s/\\([^()@]*\\)//g
    :list
    s/@( \\))* or (\\( )*@/@/; t list"
}

# PID. Sets $output to a pattern for the files that a tcpdump writes, and $similar to the files that may be among them.
find_output() {
  output=$(printf '%s\n' "$arguments" | sed -nr '/^-[AbdefHIKlnNOpqStuUvxX]*w$/ { n; p; }; s/^-[AbdefHIKlnNOpqStuUvxX]*w(.)/\1/p')
  [ "$output" != - ] || output=$(readlink "/proc/$1/fd/1")
  output=$(absolute "$output")
  similar=$([ -z "$output" ] || expand "$(printf '%s\n' "$output" | sed 's/%./*/g')*")
  output=$(literal "$output" | sed 's/%[dHmMSy]/[0-9]{2}/g; s/%[aAbBhpZ]/[A-Za-z]+/g; s/%./[-+:0-9]+/g')
  output="^${output}[0-9]*(\.(gz|bz2|xz|zst))?$"
}

# Sets $captures to the files of each tcpdump whose filter names a quorum or election port, and of those that Log Lens advises.
find_captures() {
  captures=$(expand '/var/tmp/zookeeper.pcap[0-9]' '/var/tmp/zookeeper-??????/quorum.pcap[0-9]')
  for pid in $(find_processes tcpdump); do
    arguments=$(tr '\000' '\n' <"/proc/$pid/cmdline") cwd=/proc/$pid/cwd
    case ${arguments%%"$NL"*} in tcpdump | */tcpdump) find_output "$pid" ;; *) continue ;; esac
    filter=$(reduce_filter) own=$(only "$output" "$similar")
    if matches "$filter" @; then
      captures=$captures$NL$own
      note other-files "$(recent_among "$similar")"
      matches "$filter" ' (or|port|portrange) ' || continue
    fi
    for capture in $own; do is_new "other ports $(inode "$capture")"; done
  done
}

# FILE. Prints how many bytes of each packet a capture keeps, or nothing if the file is no capture.
packet_bytes() { unpack "$1" | od -An -v -N20 -tu4 | xargs | awk '$1 == 2712847316 || $1 == 2712812621 { print $5 }'; }

# Adds the recent captures of the quorum, newest first.
add_captures() {
  find_captures
  total=0
  for capture in $(for found in $(recent_among "$captures"); do stat -Lc '%Y %n' "$found"; done | sort -rn); do
    capture=${capture#* }
    if ! can_read "$capture" || [ ! -s "$capture" ] || was_seen "$(inode "$capture")"; then
      note taken "$capture"
    elif kept=$(packet_bytes "$capture") && [ -z "$kept" ]; then
      note capture-unknown "$capture"
    elif ! $wants_data && { [ "$kept" -gt $MAX_PACKET_BYTES ] || was_seen "other ports $(inode "$capture")"; }; then
      note capture-data "$capture"
    else
      total=$((total + $(stat -Lc %s "$capture")))
      if [ $total -le $MAX_CAPTURE_BYTES ]; then add_file any "$capture"; else note capture-size "$capture"; fi
    fi
  done
}

# The journal is read twice, first for its size. systemd 219 has no short-iso-precise.
add_journal() {
  format=short-iso-precise
  journalctl -q -n 0 -o $format >/dev/null || format=short-precise
  set -- journalctl -q --no-pager -o $format --since "$(date -d "@$((now - minutes * 60))" '+%F %T')"
  bytes=$("$@" | wc -c)
  [ "$bytes" -gt 0 ] && write_member journal.log "$bytes" "$now" "$@"
}

# The script that Log Lens advises saves thread dumps beside its capture.
add_host_logs() {
  has_syslog=false
  for log in $(list_recent /var/log/syslog /var/log/messages -size +0); do [ -r "$log" ] && has_syslog=true; done
  for log in syslog messages secure auth.log cron cron.log dpkg.log yum.log dnf.rpm.log; do add_log "/var/log/$log"; done
  case $has_syslog:$gaps in false:* | *no-server-log*) add_journal || $has_syslog || gap no-system-log ;; esac
  if kernel=$(dmesg -T || dmesg); then write_text dmesg.txt "$kernel"; else gap unreadable dmesg; fi
  add_matching "$DUMP_NAME" "$(recent_among "$(expand '/var/tmp/zookeeper-??????/*')")"
}

# Captures and tcpmon's data are most of an archive. They come last, so that the logs can be read without them.
add_bulky_files() {
  add_each any "$requested_bulky"
  can_read /var/lib/tcpmon/db && add_each any "$(list_recent /var/lib/tcpmon/db -name 'tcpmon-dataf-*')"
  add_captures
}

# Adds what is named like a log, a thread dump, a capture or tcpmon's data.
add_folder() {
  folder=$(readlink -f "$1") && files=$(list_recent "$folder") || files=''
  [ -n "$files" ] || gap not-found "$1"
  requested_bulky=$requested_bulky$(named_like "$BINARY_NAME" "$files")$NL
  $wants_data && add_each any "$(named_like /version-2/ "$files")"
  add_matching "$LOG_NAME|$DUMP_NAME" "$files"
  note_tree "$folder"
}

# Adds a file as it is, and its rotations.
add_named_file() {
  if matches "$1" "$BINARY_NAME"; then
    requested_bulky=$requested_bulky$1$NL$(named_like "$BINARY_NAME" "$(list_related "$1")")$NL
  else
    add_file any "$1"
  fi
  add_log "$1"
}

add_requested() {
  cwd=$PWD
  for asked in $requested; do
    asked=$(absolute "$asked")
    for folder in "$asked" $(list "$asked" -type d); do can_read "$folder"; done
    if [ -f "$asked" ]; then add_named_file "$asked"; else add_folder "$asked"; fi
  done
}

describe_host() {
  zone=$(readlink /etc/localtime || cat /etc/timezone)
  addresses=$(ip -o addr | awk '$2 != "lo" { sub("/.*", "", $4); printf " %s", $4 }')
  printf '%s\n' 'log-lens collect 1' "host: $host" "addresses:$addresses" "date: $(date +%FT%T%z)" \
    "zone: ${zone##*zoneinfo/}" "user: $(id -un)" "since: $since"
  printf %s "$facts" | head -n $MAX_NOTES
}

write_archive() {
  host=$(uname -n) now=$(date +%s) seen=$NL facts='' gaps='' is_server_done=false
  config='' config_folder='' homes='' client_ports='2181 2281' quorum_ports='2888|3888'
  arguments='' open_logs='' notes='' known_logs='' found='' requested_bulky=''
  [ "$(id -u)" = 0 ] || gap not-root
  for asked in $requested; do is_new "named $(inode "$asked")"; done
  add_running_servers
  add_stopped_servers
  add_crashes_in_tmp
  is_server_done=true
  add_clients
  add_requested
  [ -n "$config_folder$facts" ] || [ -n "$(server_logs "$found")" ] || gap no-program
  add_host_logs
  add_bulky_files
  missing=$(list_gaps)
  write_text collected.txt "$(describe_host && printf '%s\n' "$missing" end | grep .)"
  head -c 1024 /dev/zero
  [ -z "$missing" ] || printf '%s\n' "$missing" >&3
}

main() {
  since=2d requested='' wants_data=false
  while [ $# -gt 0 ]; do
    case $1:${2:+value} in
      --since:value) since=$2 && shift ;;
      --add:value) requested=$requested${2#\~/}$NL && shift ;; # ssh starts in the home folder.
      --data:*) wants_data=true ;;
      *) fail 'the options are --since 2d, --add PATH and --data' ;;
    esac
    shift
  done
  case $since in
    [!1-9]* | *[!0-9]*? | *[!dhm]) fail '--since takes a duration such as 2d, 6h or 30m' ;;
    *d) minutes=$((${since%d} * 1440)) ;;
    *h) minutes=$((${since%h} * 60)) ;;
    *m) minutes=${since%m} ;;
  esac
  [ ! -t 1 ] || fail 'redirect the output to a file: > HOST.tar.gz'
  [ -d /proc/self/fd ] || fail 'this host does not run Linux'
  for tool in awk find grep gzip od sed stat tee xargs; do has $tool || fail "$tool is missing"; done
  { renice -n 19 -p $$; ionice -c 2 -n 7 -p $$; } >/dev/null 2>&1
  write_archive 3>&2 2>/dev/null | gzip -1
}

# Nothing runs until the whole script has arrived.
{ main "$@"; } </dev/null
