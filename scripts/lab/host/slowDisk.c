// Preloaded into a server: while /srv/slow-disk exists, syncing a transaction log on its volume takes 1.2 s.
#define _GNU_SOURCE
#include <fnmatch.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

int fdatasync(int file) {
  char link[32], path[4096] = {0};
  struct stat slow, own;
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  if (stat("/srv/slow-disk", &slow) == 0 && fstat(file, &own) == 0 && slow.st_dev == own.st_dev &&
      readlink(link, path, sizeof path - 1) > 0 && fnmatch("/srv/zookeeper/*/log.*", path, 0) == 0)
    usleep(1200000);
  return syscall(SYS_fdatasync, file);
}
