// Paths, folders, links, times, owners and permissions. It has to be started by root.

#include <dirent.h>
#include <fcntl.h>
#include <grp.h>
#include <linux/openat2.h>
#include <sys/epoll.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include "report.h"

static char text[4096];

static void describe(const char *path) {
  struct stat old;
  struct statx new;
  if (lstat(path, &old) + statx(AT_FDCWD, path, AT_SYMLINK_NOFOLLOW, STATX_BASIC_STATS, &new) != 0) abort();
  dprintf(1, "%s: %o %d:%d %x, statx agrees: %d\n", path, old.st_mode, old.st_uid, old.st_gid, (int)old.st_rdev,
    new.stx_ino == old.st_ino && new.stx_mode == old.st_mode && new.stx_mtime.tv_sec == old.st_mtime
      && makedev(new.stx_dev_major, new.stx_dev_minor) == old.st_dev);
}

static void names(void) {
  struct stat status;
  SHOW(mkdir("d", 0777) + mkdir("d/e/", 0700) + close(creat("d/f", 0666)));
  SHOW(symlink("d/e", "to-e") + symlink("loop", "loop") + symlink("new", "dangling"));
  SHOW(access("to-e/../f", R_OK));
  SHOW(access("loop", F_OK));
  SHOW(access("d/f/", F_OK));
  SHOW(access("d/f", X_OK));
  SHOW(open("to-e", O_RDONLY | O_NOFOLLOW));
  SHOW(close(creat("dangling", 0600)) + access("new", F_OK));
  struct open_how how = { .flags = O_RDONLY, .resolve = RESOLVE_BENEATH };
  SHOW(close(syscall(SYS_openat2, AT_FDCWD, "d/f", &how, sizeof how)));
  SHOW(readlink("to-e", text, 2));
  SHOW(link("d/f", "g") + stat("d/f", &status) + status.st_nlink);
  SHOW(link("d", "h"));
  SHOW(rename("d", "d/e/inside"));
  SHOW(rename("g", "d"));
  SHOW(renameat2(AT_FDCWD, "g", AT_FDCWD, "new", RENAME_NOREPLACE));
  SHOW(renameat2(AT_FDCWD, "g", AT_FDCWD, "new", RENAME_EXCHANGE) + stat("new", &status) + status.st_nlink);
  SHOW(rmdir("d"));
  SHOW(rmdir("d/."));
  SHOW(rmdir("to-e"));
  SHOW(unlink("d"));
  int folder = open("d", O_RDONLY | O_DIRECTORY);
  SHOW(rename("d", "moved") + faccessat(folder, "f", F_OK, 0));
  SHOW(chdir("moved/e") + rename("../e", "../e2") + access("../f", F_OK) + chdir("../.."));
  struct timespec times[] = { { 0, UTIME_OMIT }, { 1000000000, 123456000 } };
  SHOW(utimensat(AT_FDCWD, "g", times, 0) + stat("g", &status) + status.st_mtime + status.st_mtim.tv_nsec);
  describe("moved");
  describe("to-e");
  describe("/dev/null");
  IN_CHILD(SHOW(chroot("moved") + chdir("/../e2") + strlen(getcwd(text, 99))); IN_CHILD(SHOW(access("/f", F_OK))));
}

static void listing(void) {
  int removed = 0;
  mkdir("many", 0755);
  for (int index = 0; index < 1500; index++) close(creat((sprintf(text, "many/entry-%d", index), text), 0644));
  DIR *folder = opendir("many");
  for (struct dirent *entry; (entry = readdir(folder));) {
    if (entry->d_type == DT_REG) removed += unlinkat(dirfd(folder), entry->d_name, 0) == 0;
  }
  SHOW(removed + rmdir("many"));
}

static void as_user(void) {
  gid_t group = 70;
  if (setgroups(1, &group) + setgid(60) + setuid(50) != 0) abort();
  SHOW(creat("roots", 0644));
  SHOW(access("private/anything", F_OK));
  SHOW(open("secret", O_RDONLY));
  SHOW(close(open("of-group", O_RDONLY)));
  SHOW(open("of-group", O_WRONLY));
  SHOW(chmod("of-group", 0777));
  SHOW(utimensat(AT_FDCWD, "of-group", NULL, 0));
  SHOW(unlink("sticky/roots"));
  SHOW(close(creat("own/file", 0444)) + mkdir("own/folder", 0755) + close(creat("sticky/file", 0644)));
  SHOW(open("own/file", O_WRONLY));
  SHOW(chown("own/file", 0, -1));
  SHOW(chown("sticky/file", -1, 70));
  SHOW(chown("sticky/file", -1, 71));
}

static void permissions(void) {
  SHOW(chmod(".", 0755) + mkdir("private", 0700) + close(creat("secret", 0600)) + close(creat("of-group", 04750)));
  SHOW(mkdir("own", 0) + chown("own", 50, 80) + chmod("own", 02700) + chown("of-group", -1, 70));
  SHOW(mkdir("sticky", 0) + chmod("sticky", 01777) + close(creat("sticky/roots", 0666)));
  IN_CHILD(as_user());
  for (const char **path = (const char *[]){ "of-group", "own/file", "own/folder", "sticky/file", NULL }; *path;) {
    describe(*path++);
  }
}

static void watching(void) {
  int watcher = inotify_init1(IN_NONBLOCK);
  mkdir("watched", 0755);
  SHOW(inotify_add_watch(watcher, "watched", IN_ALL_EVENTS));
  int poller = epoll_create1(0);
  struct epoll_event ready = { EPOLLIN };
  SHOW(epoll_ctl(poller, EPOLL_CTL_ADD, watcher, &ready) + epoll_wait(poller, &ready, 1, 0));
  int file = open("watched/a", O_WRONLY | O_CREAT, 0644);
  SHOW(write(file, "x", 1) + close(file) + rename("watched/a", "watched/b") + unlink("watched/b") + rmdir("watched"));
  SHOW(epoll_wait(poller, &ready, 1, 0));
  for (char *at = text, *end = text + read(watcher, text, sizeof text); at < end;) {
    struct inotify_event *event = (struct inotify_event *)at;
    dprintf(1, "%d %#x %d %s\n", event->wd, event->mask, event->cookie != 0, event->len > 0 ? event->name : "");
    at += sizeof *event + event->len;
  }
}

int main(void) {
  umask(022);
  names();
  listing();
  permissions();
  watching();
}
