#!/bin/bash
# The first process of a host that record.sh starts in new namespaces. Usage: host.sh NAME FOLDER
# It mounts its own /etc, /dev, /run and /var, so its accounts and jobs do not reach the machine.
set -eu
[ $$ = 1 ] || { echo 'Run record.sh instead.' >&2; exit 1; }
name=$1 folder=$2
hostname "$name"

for path in /run /var/lib /var/spool /home; do mount -t tmpfs -o mode=755 lens $path; done
mkdir -p /run/{etc,overlay,dev/pts} /var/lib/zookeeper /var/spool/cron/crontabs
mount -t overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/overlay lens /etc
mount -t tmpfs -o mode=755 lens /etc/cron.d
for device in null zero random urandom tty; do
  touch /run/dev/$device
  mount --bind /dev/$device /run/dev/$device
done
mount -t devpts -o newinstance,ptmxmode=666 lens /run/dev/pts
ln -s pts/ptmx /run/dev/ptmx
mount --rbind /run/dev /dev
mount --bind "$folder" /var/log
mount --bind "$folder" /var/lib/zookeeper

echo "127.0.0.1 localhost $name" >/etc/hosts
echo 'hosts: files' >/etc/nsswitch.conf
echo LANG=C.UTF-8 >/etc/default/locale
# In a container, this module would log the container's limits.
sed -i /pam_limits/d /etc/pam.d/{sudo,cron}
for account in deploy monitor; do
  useradd --no-log-init --create-home $account
  echo "$account ALL=(root) NOPASSWD: ALL" >>/etc/sudoers
done

cat >/etc/rsyslog.conf <<'END'
module(load="imuxsock")
*.* /var/log/syslog
END
echo 'MAILTO=""' >/etc/crontab
case $name in
  zk-*) echo '* * * * * monitor sudo du -sk /var/lib/zookeeper/version-2 | logger -i -t data-size' ;;
  *) echo '* * * * * monitor wc -l /var/log/checkout.log | logger -i -t log-size' ;;
esac >>/etc/crontab
rsyslogd
cron
sleep infinity &
wait
