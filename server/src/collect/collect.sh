#!/bin/sh
# Packs the logs of ZooKeeper, of its clients and of this Linux host, for Log Lens.
#
#   sudo sh log-lens-collect.sh [--since 2d] [--add PATH]... [--data] > HOST.tar.gz
#
# It writes no file, and never runs what it finds. Its only connections send "srvr" and "mntr" to this
# host's ZooKeeper. From a folder it takes only what is named like evidence, and znodes only with --data.
# It masks passwords in ZooKeeper's configuration and JVM arguments. LOGS AND ADDED FILES MAY HOLD SECRETS.
# The last member, collected.txt, lists what is missing. Without it, the archive is incomplete.
# To review it, begin with "main" at the end. Every file passes through "add_file" in part 2.

set -fu # Names are never expanded as wildcards. There is no -e, so that one bad file costs no other.
unset TZ && export LC_ALL=C PATH="$PATH:/usr/sbin:/sbin"
NL='
'
IFS=$NL # Lists have one item on each line, so paths may contain spaces.
MAX_BYTES=4294967296 MAX_NOTES=200
MAX_CAPTURE_BYTES=1073741824 MAX_PACKET_BYTES=256 # Longer packets hold znodes.
SERVER_CLASS='org\.apache\.[a-z.]*\.(QuorumPeerMain|ZooKeeperServerMain|HQuorumPeer)'

fail() { printf 'log-lens-collect: %s\n' "$1" >&2; exit 2; }
has() { command -v "$1" >/dev/null; }
matches() { printf '%s\n' "$1" | grep -qE "$2"; }
expand() (set +f && for wildcard; do for match in $wildcard; do [ -f "$match" ] && printf '%s\n' "$match"; done; done)
list() { find -H "$@" | sort; }
list_recent() { list "$@" -mmin "-$minutes"; }
find_processes() { expand '/proc/[0-9]*/cmdline' | xargs grep -lE "$1" | cut -d/ -f3; }
inode() { stat -Lc %d:%i "$1"; }
absolute() { case $1 in /*) printf '%s\n' "$1" ;; ?*) printf '%s\n' "${cwd%/}/$1" ;; esac }
briefly() { if timeout 5 true; then timeout 5 "$@"; else "$@"; fi; }

# is_new succeeds once for each text.
was_seen() { case $seen in *"$NL$1$NL"*) ;; *) false ;; esac }
is_new() { ! was_seen "$1" && seen=$seen$1$NL; }

# KEY VALUE, and KIND [SUBJECT]. They note what was found and what is missing, for collected.txt.
fact() { is_new "fact $*" && facts="$facts$1: $2$NL"; }
gap() { is_new "gap $*" && gaps="${gaps}gap: $1${2:+ $2}$NL"; }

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
ENDING='([._-]?[0-9][0-9T._:-]*)?(\.(current|old|txt))?(\.(gz|bz2|xz|zst|zip))?$'
LOG_NAME="([./_-]log|\.(out|err|INFO|WARNING|ERROR)|/(stdout|stderr|syslog|messages))$ENDING"
ROTATION_NAME="$LOG_NAME|[0-9]$ENDING"
DUMP_NAME="((jstack|[tT]hread[._-]?[dD]ump|/threads|/javacore)[^./]*|\.tdump)$ENDING"
BINARY_NAME="(\.(pcap|pcapng|cap)|/tcpmon-dataf)$ENDING"

# PATTERN PATH. Judges a link by its target. Kafka and RocksDB name their data like logs, but it is not text.
looks_like() {
  [ -f "$2" ] && matches "$(readlink -f "$2")" "$1" || return
  matches "$2" "$BINARY_NAME|/version-2/|\.(gz|bz2|xz|zst|zip)$" || ! is_binary "$2"
}

# Zeros alone do not count, because truncating an open log leaves them.
is_binary() { od -An -N16 -tx1 "$1" | grep '[1-9a-f]' | grep -q ' 0[0-8]'; }

has_secret_name() {
  case ${1##*/} in
    *.jks | *.jceks | *.p12 | *.pfx | *.pem | *.key | *_key | id_* | *[kK]ey[sS]tore* | *[tT]rust[sS]tore*) ;;
    *keytab* | krb5cc* | *[jJ][aA][aA][sS]* | *shadow | *shadow- | *.env | *[eE]nv.sh | environ*) ;;
    *.hprof* | core | core.[0-9]*) ;;
    *) return 1 ;;
  esac
}

has_secret_text() {
  head -c 8192 "$1" | grep -qE '^-----BEGIN .*PRIVATE KEY|^[[:alnum:][:space:].{]*LoginModule[[:space:]]+required'
}

# Cuts each line after the name of a secret, and drops the environment from a crash report.
mask() {
  awk '
    continues { continues = /\\\r?$/; next }
    /^Environment Variables:/, /^$/ { next }
    { gsub("://[^/ ]*@", "://***@") }
    !/^server\.[0-9]/ && match(tolower($0), /(pass|pwd|secret|token|superdigest|credential|jaas\.config|(api|access|license|private|store)[._-]?key)[a-z0-9._-]*["=:<> \t]/) {
      continues = /\\\r?$/ || /^[ \t]*<([^\/]*$|name>)/
      $0 = /^[ \t]*</ ? "<!-- masked -->" : substr($0, 1, RSTART + RLENGTH - 1) "***"
    }
    { print }'
}

# PATH [NAME]. A link is judged by its own name and by that of its target.
add_file() {
  can_read "$1" && [ -f "$1" ] && [ -s "$1" ] || return
  target=${2:-$(readlink -f "$1")}
  case $(head -c 4 "$1"):$target in ZKLG:* | ZKSN:* | */version-2*/*) $wants_data || return ;; esac
  is_new "$(inode "$1")" || return
  if has_secret_name "$1" || has_secret_name "$target" || has_secret_text "$1"; then
    gap secret "$1"
    return 1
  fi
  case ${1##*/}/${target##*/}/ in
    *hs_err* | *.cfg[./]* | *.conf/* | *.properties[./]* | *.xml/* | *.yml/* | *.yaml/* | *.conf[.-][0-9]* | *.*ml[.-][0-9]*)
      write_text "$target" "$(mask <"$1")" "$(stat -Lc %Y "$1")" ;;
    *) copy_input "$target" <"$1" || gap failed "$target" ;;
  esac
}

# NAME. It measures the open file, because the log may be rotated at any moment.
copy_input() {
  measured=$(stat -Lc '%s %Y' /proc/self/fd/0) || return
  logs=$((logs + 1))
  $is_server_done && fact other-folder "${1%/*}"
  write_member "$1" "${measured% *}" "${measured#* }" cat
}

# ---- 3. Finding logs

add_each() { for each in $1; do add_file "$each"; done; }

# PATTERN PATHS
add_matching() { for each in $2; do looks_like "$1" "$each" && add_file "$each"; done; }

# Adds a log of any age, and its recent rotations: a.log.1, a-20240131, old/a-1.log.gz, or gc-7.log for gc-%p.log.
add_log() {
  [ -n "$1" ] && can_read "${1%/*}/" || return
  add_file "$1"
  stem=$(printf '%s\n' "${1##*/}" | sed 's/\.log.*//; s/[._-]*%.*//')
  for place in "${1%/*}/" $(list "${1%/*}/" -maxdepth 1 -type d \( -name 'archive*' -o -name old \)); do
    add_matching "$ROTATION_NAME" "$(list_recent "$place" -maxdepth 1 \( -name "$stem.log[._-]*" -o -name "${1##*/}[0-9]*" \
      -o -name "${1##*/}[._-][0-9]*" -o -name "${stem}[._-][0-9]*.log*" -o -name "${stem}[._-]pid[0-9]*" \))"
  done
}

# Adds the server's last logs at any age, and its recent ones. Other logs count only in a folder such as zookeeper/logs.
add_log_folder() {
  [ -n "$1" ] && can_read "$1" && folder=$(readlink -f "$1") || return
  add_matching "$LOG_NAME" "$(list "$folder" -maxdepth 1 | grep -E '/((zookeeper(-[a-z-][^/]*)?|gc)\.(log|out)|gc[^/]*\.current)$')"
  owner='([^/]*(zookeeper|kafka)[^/]*|zk[0-9._-]*)'
  for log in $(list_recent "$folder" -maxdepth 1 ! -type d | grep -E "$LOG_NAME"); do
    if matches "$log" "/($owner/logs?|logs?/$owner)/[^/]*$|(zookeeper|/(zoo|zk|gc)[0-9._-]|/hs_err)[^/]*$"; then
      add_matching "$LOG_NAME" "$log"
    elif ! was_seen "$(inode "$log")"; then
      gap shared-folder "$folder"
    fi
  done
}

# PID. Adds the logs that a process has open for writing. One that it also reads must be named like a log.
add_open_logs() {
  open_folders=''
  for descriptor in $(list "/proc/$1/fd" -type l -perm -200); do
    [ -f "$descriptor" ] || continue
    opened=$(readlink "$descriptor")
    case $(stat -c %a "$descriptor"):${descriptor##*/}:$opened in
      */version-2/* | */0[0-9][0-9][0-9][0-9]*.log*) continue ;; # The data of ZooKeeper, Kafka or RocksDB
      300:[12]:* | 300:*.log* | 300:*.out* | 300:*/log/* | 300:*/logs/*) ;;
      *) matches "${opened% (deleted)}" "$LOG_NAME" || continue ;;
    esac
    is_binary "$descriptor" && continue
    if [ "$(inode "$descriptor")" = "$(inode "$opened")" ]; then
      add_log "$opened"
      open_folders=$open_folders${opened%/*}$NL
    else # It was deleted, or is in a container.
      add_file "$descriptor" "/open-$1${opened% (deleted)}"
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
      \*/*) wildcards=$(for open in $open_folders; do printf '%s\n' "$open${rotation#?}"; done) ;;
      *) wildcards=$(absolute "$rotation") ;;
    esac
    for rotated in $(expand "$wildcards"); do add_matching "$ROTATION_NAME" "$(list_recent "$rotated")"; done
  done
}

add_crash_reports() {
  add_matching "$LOG_NAME" "$(list_recent "$1" -maxdepth 1 \( -name 'hs_err*' -o -name zookeeper.out \))"
}

# ---- 4. ZooKeeper

# KEY FILE. Prints the last value of a key, which is a pattern.
setting() { sed -n "s/[[:space:]]*\$//; s/^ *$1 *[=:] *//p" "$2" | tail -n 1; }

# Adds a configuration of log4j or logback, and the logs that it names.
add_logging() {
  add_file "$1" || return
  named=$(sed -nr 's|^[^#]*(\.[fF]ile(Name)? *= *)(/[^$]*)$|\3|p; s|.*<[fF]ile>(/[^$<]*)<.*|\1|p' "$1")
  for named_log in $named; do add_log "$named_log"; done
  add_rotations "$1"
  add_log_folder "$(sed -nr 's,^[^#]*zookeeper\.log\.dir( *= *|" *value=")(/[^"]*).*,\2,p' "$1" | tail -n 1)"
}

# Adds zoo.cfg and the files that belong to it. Sets the server's address and port.
add_config() {
  add_file "$1" || return
  config_folder=$(readlink -f "${1%/*}/")
  data=$(absolute "$(setting dataDir "$1")")
  dynamic=$(absolute "$(setting dynamicConfigFile "$1")")
  myid=$(can_read "$data/myid" && [ -f "$data/myid" ] && grep -xE '[0-9]+[[:space:]]*' "$data/myid" | tr -cd 0-9)
  write_text "$config_folder/myid" "$myid"
  add_each "$dynamic$NL$(list_recent "$config_folder" -maxdepth 1 -name "${1##*/}.dynamic*")"
  for file in log4j.properties log4j2.properties log4j.xml log4j2.xml logback.xml; do add_logging "${1%/*}/$file"; done
  $wants_data && for store in $data $(absolute "$(setting dataLogDir "$1")"); do
    can_read "$store/version-2" && store=$(readlink -f "$store") &&
      for file in $(list "$store/version-2" -type f); do add_file "$file" "$file"; done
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
    write_text "jvm-$pid.args" "$(printf '%s\n' "$arguments" | mask)"
    add_open_logs "$pid"
    if root=$(inode "/proc/$pid/root") && [ "$root" != "$(inode /)" ]; then
      gap container # Its paths are not those of this host.
      continue
    fi
    cwd=/proc/$pid/cwd port=''
    for argument in $arguments; do follow "$argument"; done
    add_crash_reports "$cwd"
    [ -z "$port" ] || if ask_server srvr; then ask_server mntr; else gap no-answer "$address:$port"; fi
  done
}

# Finds a stopped server by its systemd unit, or else in the usual places.
add_installed_servers() {
  units=$(set +f && grep -lE "^[^#]*(zkServer|zookeeper-server-start|$SERVER_CLASS)" \
    /etc/systemd/system/*.service /usr/lib/systemd/system/*.service /lib/systemd/system/*.service)
  for unit in $units; do
    is_new "${unit##*/}" || continue
    # shellcheck disable=SC2046 # One argument for each line.
    set -- "$unit" $(list "/etc/systemd/system/${unit##*/}.d" -name '*.conf')
    cwd=$(cat "$@" | setting WorkingDirectory -)
    variable_files=$(sed -n 's/^EnvironmentFile=-*//p' "$@")
    for part in "$@" $variable_files; do follow_file "$part"; done
    add_crash_reports "$cwd/"
  done
  cwd=/
  for home in $homes /etc/zookeeper $(list /opt /usr/local /srv -maxdepth 1 -name '*zookeeper*'); do
    [ -n "$config_folder" ] || add_config "$home/conf/zoo.cfg" || add_config "$home/zoo.cfg"
    add_log_folder "$home/logs"
  done
  for part in java.env zookeeper-env.sh environment; do follow_file "${config_folder:-/etc/zookeeper}/$part"; done
  add_log_folder /var/log/zookeeper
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
  done
}

# Prints the files of each tcpdump whose filter names a quorum or election port, and of those that Log Lens advises.
find_captures() {
  for pid in $(find_processes tcpdump); do
    arguments=$(tr '\000' '\n' <"/proc/$pid/cmdline") cwd=/proc/$pid/cwd
    filter=$(printf '%s' "$arguments" | tr '\n' ' ' | sed -r 's/(not|!) *(\([^)]*\)|((tcp|src|dst) +)*port +[0-9]+)//g')
    matches "$filter" "^([^ ]*/)?tcpdump .*port(range)? ([0-9or (|]*[ (|-])?($quorum_ports)([^0-9]|$)" || continue
    output=$(printf '%s\n' "$arguments" | sed -nr '/^-[nNpUv]*w$/ { n; p; }; s/^-[nNpUv]*w(.)/\1/p')
    [ "$output" != - ] || output=$(readlink "/proc/$pid/fd/1")
    output=$(absolute "$output" | sed 's/%./[0-9A-Z]*/g')
    [ -z "$output" ] || expand "$output" "${output}[0-9]*" "$output.[bgxz][sz]*"
  done
  expand '/var/tmp/zookeeper.pcap[0-9]' '/var/tmp/zookeeper-??????/quorum.pcap[0-9]'
}

# FILE. Prints how many bytes of each packet a capture keeps, or nothing if the file is no capture.
packet_bytes() {
  case $1 in *.gz) gzip -dc ;; *.bz2) bzip2 -dc ;; *.xz) xz -dc ;; *.zst) zstd -dc ;; *) cat ;; esac <"$1" |
    od -An -v -N20 -tu4 | xargs | awk '$1 == 2712847316 || $1 == 2712812621 { print $5 }'
}

# Adds the recent captures of the quorum, newest first.
add_captures() {
  total=0
  recent=$(for found in $(find_captures); do list_recent "$found" -size +0; done)
  for capture in $(for found in $recent; do stat -Lc '%Y %n' "$found"; done | sort -rn); do
    capture=$(readlink -f "${capture#* }")
    if ! can_read "$capture" || was_seen "$(inode "$capture")" || ! is_new "$capture"; then continue; fi
    kept=$(packet_bytes "$capture")
    if [ -z "$kept" ]; then
      gap capture-unknown "$capture"
    elif [ "$kept" -gt $MAX_PACKET_BYTES ] && ! $wants_data; then
      gap capture-data "$capture"
    else
      total=$((total + $(stat -Lc %s "$capture")))
      if [ $total -le $MAX_CAPTURE_BYTES ]; then add_file "$capture"; else gap capture-size "$capture"; fi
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

add_host_logs() {
  has_syslog=false
  for log in $(list_recent /var/log/syslog /var/log/messages -size +0); do [ -r "$log" ] && has_syslog=true; done
  for log in syslog messages secure auth.log cron cron.log dpkg.log yum.log dnf.rpm.log; do add_log "/var/log/$log"; done
  if ! $has_syslog || $lacks_server_log; then add_journal || $has_syslog || gap no-system-log; fi
  if kernel=$(dmesg -T || dmesg); then write_text dmesg.txt "$kernel"; else gap unreadable dmesg; fi
  can_read /var/lib/tcpmon/db && add_each "$(list_recent /var/lib/tcpmon/db -name 'tcpmon-dataf-*')"
}

# Adds what is named like a log, a thread dump, a capture or tcpmon's data, and counts the other files.
add_folder() {
  evidence="$LOG_NAME|$DUMP_NAME|$BINARY_NAME"
  $wants_data && evidence="$evidence|/version-2/"
  files=$(list_recent "$1" ! -type d)
  [ -n "$files" ] || { gap not-found "$1"; return; }
  others=$(printf '%s\n' "$files" | grep -cvE "$evidence")
  for file in $(printf '%s\n' "$files" | grep -E "$evidence"); do
    if looks_like "$evidence" "$file"; then add_file "$file"; else others=$((others + 1)); fi
  done
  [ "$others" = 0 ] || gap other-files "$1 ($others)"
}

add_requested() {
  cwd=$PWD
  for path in $requested; do
    case $path in \~/*) path=${path#??} ;; esac # ssh starts in the home folder.
    path=$(absolute "$path")
    for folder in "$path" $(list "$path" -type d); do can_read "$folder"; done
    if [ -f "$path" ]; then add_log "$path"; else add_folder "$path"; fi
  done
}

describe_host() {
  zone=$(readlink /etc/localtime || cat /etc/timezone)
  addresses=$(ip -o addr | awk '$2 != "lo" { sub("/.*", "", $4); printf " %s", $4 }')
  printf '%s\n' 'log-lens collect 1' "host: $host" "addresses:$addresses" "date: $(date +%FT%T%z)" \
    "zone: ${zone##*zoneinfo/}" "user: $(id -un)" "since: $since"
  printf %s "$facts" | head -n $MAX_NOTES
  printf %s "$gaps" | awk -v max=$MAX_NOTES 'NR <= max; END { if (NR > max) print "gap: more " (NR - max); print "end" }'
}

write_archive() {
  host=$(uname -n) now=$(date +%s) seen=$NL facts='' gaps='' logs=0 is_server_done=false
  config_folder='' homes='' client_ports='2181 2281' quorum_ports='2888|3888' lacks_server_log=false
  arguments='' open_folders=''
  [ "$(id -u)" = 0 ] || gap not-root
  add_running_servers
  [ -n "$config_folder" ] || add_installed_servers
  if [ -n "$config_folder" ] && [ "$logs" = 0 ]; then lacks_server_log=true; fi
  case $gaps in *unreadable*) ;; *) $lacks_server_log && gap no-server-log ;; esac
  is_server_done=true
  add_clients
  add_requested
  [ -n "$config_folder" ] || [ "$logs" -gt 0 ] || gap no-program
  add_host_logs
  add_captures
  write_text collected.txt "$(describe_host)"
  head -c 1024 /dev/zero
  printf %s "$gaps" >&3
}

main() {
  since=2d requested='' wants_data=false
  while [ $# -gt 0 ]; do
    case $1:${2:+value} in
      --since:value) since=$2 && shift ;;
      --add:value) requested=$requested$2$NL && shift ;;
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
