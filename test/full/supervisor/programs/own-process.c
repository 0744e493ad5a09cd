// What a browser asks /proc about itself: its own file, and how many threads it has.

#include <fcntl.h>
#include <pthread.h>
#include <sys/stat.h>
#include "report.h"

int main(int argc, char **argv) {
  struct stat status;
  pthread_t thread;
  SHOW(open("/proc/self/stat", O_RDONLY) > 0);
  if (argc == 1) execl("/proc/self/exe", "/proc/self/exe", "again", NULL);
  if (argc == 2) symlink("/proc/self/exe", "me"), execl("./me", "./me", "once", "more", NULL);
  int tasks = open("/proc/self/task", O_RDONLY);
  SHOW((stat("/proc/self/task/", &status), status.st_nlink));
  pthread_create(&thread, NULL, (void *)pause, NULL);
  SHOW((fstat(tasks, &status), status.st_nlink));
  SHOW(argc);
}
