#!/bin/bash
# Records samples/recorded/incident: runs five real ZooKeeper servers on this machine, each in a network of
# its own, fills the heap of one, later cuts its link to the leader, and keeps their files.
# Usage, as root: record.sh FOLDER-OF-JARS [TARGET]. Needs a JDK, tcpdump and iproute2, and in the folder the jars of ZooKeeper 3.8
# (zookeeper, zookeeper-jute) and what they use: commons-cli, commons-io, log4j 1.2, metrics-core, netty-all, slf4j-api,
# slf4j-log4j12, snappy-java. HEAP is the size of that heap: its full collection has to take more than ten seconds.
set -eu -o pipefail
here=$(cd "$(dirname "$0")" && pwd)
jars=$(printf '%s:' "$1"/*.jar)
target=${2:-$here/incident}
work=$(mktemp -d)
export TZ=Asia/Shanghai

declare -A address=([zk-1]=10.30.0.11 [zk-2]=10.30.0.12 [zk-3]=10.30.0.13 [zk-4]=10.30.0.14 [zk-5]=10.30.0.15 [apps]=10.30.0.50)
servers=(zk-1 zk-2 zk-3 zk-4 zk-5)
declare -A zone=([zk-2]=UTC [zk-3]=America/New_York)
declare -A memory=([zk-4]="-Xms${HEAP:=8g} -Xmx$HEAP -Xmn160m -javaagent:$work/leak.jar=$work/leak-now")
started=()

clean() {
  {
    kill -KILL "${started[@]}"
    wait
  } 2>/dev/null || true
  for name in "${!address[@]}" router; do ip netns del "lens-$name" 2>/dev/null || true; done
  rm -rf "$work"
}
trap clean EXIT

say() { printf '%(%T)T %s\n' -1 "$*"; }
in_network() { ip netns exec "lens-$1" "${@:2}"; }
# For background jobs: `exec` makes $! the pid of the program itself.
start_in_network() { exec ip netns exec "lens-$1" "${@:2}"; }

# All packets pass a router, which can silently drop those between two hosts.
build_networks() {
  ip netns add lens-router
  in_network router sysctl -qw net.ipv4.ip_forward=1
  for name in "${!address[@]}"; do
    ip netns add "lens-$name"
    ip link add eth0 netns "lens-$name" type veth peer name "$name" netns lens-router
    in_network router ip link set "$name" up
    in_network router ip address add 10.30.0.1/32 dev "$name"
    in_network router sysctl -qw "net.ipv4.conf.$name.proxy_arp=1"
    in_network router ip route add "${address[$name]}" dev "$name"
    in_network "$name" ip address add "${address[$name]}/24" dev eth0
    in_network "$name" ip link set eth0 up
    in_network "$name" ip link set lo up
  done
}

# link cut|healed HOST HOST
link() {
  local what=del
  [ "$1" = cut ] && what=add
  in_network router ip rule $what from "${address[$2]}" to "${address[$3]}" blackhole
  in_network router ip rule $what from "${address[$3]}" to "${address[$2]}" blackhole
  say "link between $2 and $3 $1"
}

start_server() {
  local name=$1 folder=$work/$1
  mkdir -p "$folder"
  echo "${name#zk-}" >"$folder/myid"
  {
    printf '%s\n' tickTime=2000 initLimit=10 syncLimit=5 clientPort=2181 admin.enableServer=false dataDir=/var/lib/zookeeper
    for other in "${servers[@]}"; do echo "server.${other#zk-}=${address[$other]}:2888:3888"; done
  } >"$folder/zoo.cfg"
  # The server sees its folder where a package puts it.
  start_in_network "$name" bash -c "
    mount -t tmpfs lens /var/lib && mkdir /var/lib/zookeeper && mount --bind '$folder' /var/lib/zookeeper
    cd /var/lib/zookeeper
    TZ=${zone[$name]:-$TZ} exec java ${memory[$name]:--Xmx96m -Xmn4m} -XX:+UseSerialGC -XX:MetaspaceSize=128m \
      -Xlog:gc,gc+start,gc+cpu:file=gc.log:time,uptime,level,tags -Dzookeeper.preAllocSize=16 \
      -Dlog4j.configuration='file:$here/log4j.properties' -cp '$jars' \
      org.apache.zookeeper.server.quorum.QuorumPeerMain zoo.cfg" >"$work/$name.output" 2>&1 &
  started+=($!)
}

start_worker() {
  start_in_network apps java -Xmx48m -XX:+UseSerialGC -cp "$jars$work/classes" Worker "$1" "$2" \
    >"$work/apps/$1.log" 2>"$work/$1.errors" &
  started+=($!)
  for _ in {1..240}; do
    grep -qs SyncConnected "$work/apps/$1.log" && break
    sleep 0.5
  done
  say "$1 is connected"
}

# The role of each server, once it has one.
role() { in_network apps bash -c "exec 3<>/dev/tcp/${address[$1]}/2181; printf srvr >&3; grep -o 'Mode: .*' <&3" 2>/dev/null; }
wait_for() {
  for _ in {1..240}; do
    role "$1" >/dev/null && break
    sleep 0.5
  done
  say "$1 serves: $(role "$1")"
}

mkdir -p "$work/apps" "$work/classes"
javac -cp "$jars" -d "$work/classes" "$here"/*.java
echo 'Premain-Class: Leak' >"$work/manifest"
jar --create --file "$work/leak.jar" --manifest "$work/manifest" -C "$work/classes" .
build_networks
for name in zk-5 zk-4 zk-3 zk-2 zk-1; do
  start_server $name
  sleep 2
done
for name in "${servers[@]}"; do wait_for "$name"; done

for name in zk-4 zk-5; do
  mkdir -p "$work/$name/capture"
  start_in_network $name tcpdump -Z root -U -i eth0 -s 96 -w "$work/$name/capture/quorum.pcap" \
    port 2888 and host "${address[zk-4]}" 2>/dev/null &
  started+=($!)
done
start_worker backup-a "${address[zk-4]}:2181"
sleep 1
start_worker backup-b "${address[zk-2]}:2181,${address[zk-3]}:2181"
sleep 8

touch "$work/leak-now"
for _ in {1..240}; do
  grep 'Pause Full.*ms$' "$work/zk-4/gc.log" && break
  sleep 1
done
sleep 35

link cut zk-4 zk-5
sleep 14
link healed zk-4 zk-5
sleep 20

# Collects the files while all servers still run, as an on-call engineer would.
rm -rf "$target"
mkdir -p "$target"
cp -r "$work/"{zk-?,apps} "$target"
# Removes the lines that describe this machine.
sed -i -E '/Server environment:(zookeeper|java)\.version=/b; /Server environment:/d' "$target"/*/zookeeper.log
say "recorded in $target: $(du -sh --apparent-size "$target" | cut -f1)"
