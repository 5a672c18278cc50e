#!/bin/bash
# Stands in for `kafka-server-start.sh -daemon`, which Maven does not have.
logs=/srv/kafka/logs
nohup java -Xms320M -Xmx320M -XX:+UseG1GC -XX:TieredStopAtLevel=1 \
  "-Xlog:gc*:file=$logs/kafkaServer-gc.log:time,tags:filecount=10,filesize=100M" \
  -Dkafka.logs.dir=$logs -Dlog4j.configuration=file:/srv/kafka/config/log4j.properties \
  -cp '/srv/kafka/libs/*' kafka.Kafka /srv/kafka/config/server.properties \
  >$logs/kafkaServer.out 2>&1 </dev/null &
echo $! >/srv/kafka/pid
