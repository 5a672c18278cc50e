#!/bin/bash
# Gives a host sshd, sudo, rsyslog, iptables and tcpdump. Usage: logins.sh UNPACKED_PACKAGES. The keys are in /srv.
set -eu
mount -t overlay lab -o "lowerdir=$1/usr:/usr" /usr
mkdir /srv/etc /srv/etc-work
cp /etc/hosts /srv/etc/
mount -t overlay lab -o lowerdir=/etc,upperdir=/srv/etc,workdir=/srv/etc-work /etc
# The collecting script must find nothing of the real machine. The kernel's log has no namespace.
for folder in /var/log /var/lib /home /opt /usr/local /etc/{zookeeper,systemd,ssh,pam.d} /lib/systemd/system; do
  if [ -d "$folder" ]; then mount -t tmpfs -o mode=755 lab "$folder"; fi
done
mount --bind /bin/true "$(command -v dmesg)"
ln -sf "/usr/share/zoneinfo/$TZ" /etc/localtime

printf '%s\n' root:*:0:0::/srv/home:/bin/bash sshd:*:99:99::/run/sshd:/bin/false >/etc/passwd
id=1000
for user in ops chatty needs-password needs-tty; do
  id=$((id + 1))
  echo "$user:*:$id:$id::/home/$user:/bin/bash" >>/etc/passwd
  install -d -o $id "/home/$user"
done
# The user of the jump host has a password.
echo "gate:$(perl -e 'print crypt("tulip", q($6$lab))'):1100:1100::/:/bin/bash" >>/etc/passwd
echo 'echo Welcome; trap "echo Goodbye" EXIT' >/home/chatty/.bashrc
printf '%s required pam_permit.so\n' auth account session >/etc/pam.d/other
cat >/etc/sudoers <<END
Defaults secure_path=/usr/sbin:/usr/bin, use_pty
Defaults:needs-tty requiretty
ops, chatty, needs-tty ALL = NOPASSWD: ALL
needs-password ALL = ALL
END
chmod 440 /etc/sudoers
ln -sf /usr/sbin/xtables-nft-multi /run/iptables

mkdir /run/dev /run/sshd
cp -a /dev/{null,zero,random,urandom,tty,fd} /run/dev/
mkdir /run/dev/pts
mount --bind /run/dev /dev
mount -t devpts -o newinstance,ptmxmode=666 lab /dev/pts
ln -s pts/ptmx /dev/ptmx
cat >/etc/rsyslog.conf <<'END'
module(load="imuxsock")
module(load="builtin:omfile" template="RSYSLOG_TraditionalFileFormat")
$FileCreateMode 0600
auth,authpriv.* /var/log/secure
*.info;auth,authpriv.none /var/log/messages
END
rsyslogd

echo 'Authorised use only' >/etc/ssh/banner
cat >/etc/ssh/sshd_config <<END
HostKey /srv/host-key
AuthorizedKeysFile /srv/user-key.pub
Banner /etc/ssh/banner
Subsystem sftp internal-sftp
END
/usr/sbin/sshd
