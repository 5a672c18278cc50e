#!/usr/bin/env bash
# Records samples/recorded/kafka in the lab. With a folder that the lab has kept, it only copies from that.
set -euo pipefail
kept=$(realpath "${1:-$(mktemp -d)}")
cd "$(dirname "$0")/../.."
[ $# -gt 0 ] || npm run lab -- --zookeeper 3.9.6 --keep "$kept" kafka-controller-paused
logs=$kept/kafka-controller-paused/after
target=samples/recorded/kafka

rm -rf "$target"
for n in 1 2 3; do
  mkdir -p "$target/zk$n" "$target/mq$n"
  cp "$logs/zk$n/zookeeper.log" "$target/zk$n"
  cp "$logs/mq$n"/kafka/logs/{server.log*,controller.log*,kafkaServer-gc.log} "$target/mq$n"
done
cp -r "$logs/app1" "$target"
# These lines describe the machine.
sed -i -E '/environment:((zookeeper|java)\.version|host\.name)=/b; /(Server|Client) environment:/d' "$target"/*/*
