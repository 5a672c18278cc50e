#!/bin/bash
# Records samples/recorded/firewall: three real ZooKeeper servers and a shop, each on a host with rsyslog, cron and sudo.
# An operator turns on the firewall of the leader's host, and forgets the quorum ports. It takes about eight minutes.
# Usage, as root: record.sh [TARGET]. Needs Debian's zookeeper, default-jdk-headless, iproute2, iptables, rsyslog, cron and sudo.
set -eu -o pipefail
here=$(cd "$(dirname "$0")" && pwd)
jars=$(printf '/usr/share/java/%s.jar:' zookeeper slf4j-log4j12 log4j-1.2)
target=${1:-$here/../firewall}
work=$(mktemp -d)
clean_env=(env -i PATH=/usr/sbin:/usr/bin TZ=Asia/Shanghai)

declare -A address=([zk-1]=10.32.0.11 [zk-2]=10.32.0.12 [zk-3]=10.32.0.13 [shop-1]=10.32.0.50)
declare -A first_process=()

clean() {
  {
    kill -KILL "${first_process[@]}"
    wait
  } 2>/dev/null || true
  for name in "${!address[@]}" switch; do ip netns del "shop-$name" 2>/dev/null || true; done
  umount "$work"
  rmdir "$work"
}
trap clean EXIT

# Neither a busy disk nor a busy processor may add a fault of its own.
mount -t tmpfs lens "$work"
renice -n -15 $$ >/dev/null

# on HOST COMMAND…
on() { "${clean_env[@]}" nsenter --target "${first_process[$1]}" --net --mount --uts --pid "${@:2}"; }

# deploy HOST COMMAND: the account `deploy` runs it with sudo, in a terminal.
deploy() {
  on "$1" env -C /home/deploy setpriv --reuid deploy --regid deploy --init-groups script -qec "sudo $2" /dev/null </dev/null
}

# start HOST JAVA-ARGUMENTS…
start() {
  on "$1" env -C /var/lib/zookeeper java -Xms128m -Xmx128m -Xmn8m -XX:+UseSerialGC -XX:MetaspaceSize=128m \
    -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp "$jars$work/classes" "${@:2}" &
}

# wait_for TEXT FILE [COUNT]
wait_for() {
  for _ in {1..240}; do
    [ "$(grep -sc "$1" "$work/$2")" -ge "${3:-1}" ] 2>/dev/null && return
    sleep 0.5
  done
  echo "no \"$1\" in $2" >&2
  exit 1
}

mkdir "$work/classes"
javac -cp "$jars" -d "$work/classes" "$here/Checkout.java"
cp "$here/../log4j.properties" "$work/server.properties"
cp "$here/log4j.properties" "$work/shop.properties"

ip netns add shop-switch
ip -n shop-switch link add switch up type bridge
for name in "${!address[@]}"; do
  mkdir "$work/$name"
  ip netns add "shop-$name"
  ip link add eth0 netns "shop-$name" type veth peer name "$name" netns shop-switch
  ip -n shop-switch link set "$name" up master switch
  ip -n "shop-$name" address add "${address[$name]}/24" dev eth0
  ip -n "shop-$name" link set eth0 up
  ip -n "shop-$name" link set lo up
  "${clean_env[@]}" ip netns exec "shop-$name" unshare --mount --uts --pid --fork --mount-proc "$here/host.sh" "$name" "$work/$name" &
  wait_for 'cron\[' "$name/syslog"
  first_process[$name]=$(pgrep -P $!)
done

for id in 3 2 1; do
  echo $id >"$work/zk-$id/myid"
  {
    printf '%s\n' tickTime=2000 initLimit=10 syncLimit=5 clientPort=2181 admin.enableServer=false dataDir=/var/lib/zookeeper
    for other in 1 2 3; do echo "server.$other=${address[zk-$other]}:2888:3888"; done
  } >"$work/zk-$id/zoo.cfg"
  start zk-$id -Xlog:gc,gc+start,gc+cpu:file=gc.log:time,uptime,level,tags -Dzookeeper.preAllocSize=8 \
    -Dlog4j.configuration="file:$work/server.properties" org.apache.zookeeper.server.quorum.QuorumPeerMain zoo.cfg
  wait_for LOOKING zk-$id/zookeeper.log
done
wait_for 'leading - broadcast' zk-3/zookeeper.log
for id in 1 2; do wait_for 'following - broadcast' zk-$id/zookeeper.log; done

start shop-1 -Dlog4j.configuration="file:$work/shop.properties" \
  Checkout "${address[zk-1]}:2181,${address[zk-2]}:2181,${address[zk-3]}:2181"
wait_for 'Ready for orders' shop-1/checkout.log

# A harmless command, and enough ordinary minutes to show what is routine.
sleep 20
deploy shop-1 'tail -n 3 /var/log/checkout.log'
sleep 330

deploy zk-3 'iptables -A INPUT -p tcp --dport 22 -j ACCEPT'
sleep 6
deploy zk-3 'iptables -A INPUT -p tcp --dport 2181 -j ACCEPT'
sleep 8
deploy zk-3 'iptables -P INPUT DROP'
sleep 45
deploy zk-3 'iptables -P INPUT ACCEPT'
wait_for 'following - broadcast' zk-3/zookeeper.log
sleep 25

# Collects the files while all programs still run, without the lines that describe this machine.
rm -rf "$target"
mkdir -p "$target"
cp -r "$work/"{zk-?,shop-1} "$target"
sed -i -E '/(Server|Client) environment:(zookeeper|java)\.version=/b; /(Server|Client) environment:/d' "$target"/*/{zookeeper,checkout}.log
