// Fills every kind of memory, sleeps for two seconds, and shows what it then holds.

#include <fcntl.h>
#include <pthread.h>
#include <sys/mman.h>
#include <sys/shm.h>
#include <sys/syscall.h>
#include <time.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>
#include "machine.h"

#define PAGE 4096
#define BOTH (PROT_READ | PROT_WRITE)

static int data = 1;

static char *page(int flags, int file, char content) {
  char *at = mmap(NULL, PAGE, BOTH, flags | (file < 0 ? MAP_ANONYMOUS : 0), file, 0);
  at[0] = content;
  return at;
}

/** Returns its argument, which it keeps in a vector register during the sleep. */
static void *sleepWith(void *value) {
  struct timespec span = { 2, 0 };
  return (void *)callKeeping((long)value, SYS_nanosleep, (long)&span, 0);
}

int main(void) {
  int file = open("/tmp/mapped", O_RDWR | O_CREAT, 0600);
  ftruncate(file, PAGE);
  char *hidden = page(MAP_PRIVATE, -1, 2), *wiped = page(MAP_PRIVATE, -1, 3), *copied = page(MAP_PRIVATE, file, 4);
  char *shared[] = { page(MAP_SHARED, -1, 5), page(MAP_SHARED, file, 6), shmat(shmget(0, PAGE, 0600), NULL, 0) };
  shared[2][0] = 7;
  data = 8;
  mprotect(hidden, PAGE, PROT_NONE);
  madvise(wiped, PAGE, MADV_WIPEONFORK);
  if (fork() == 0) {
    sleep(2);
    for (int i = 0; i < 3; i++) shared[i][0] += 10;
    _exit(0);
  }
  pthread_t thread;
  void *other;
  pthread_create(&thread, NULL, sleepWith, (void *)11);
  long own = (long)sleepWith((void *)12);
  pthread_join(thread, &other);
  wait(NULL);
  int child = fork(), status;
  if (child == 0) _exit(wiped[0] == 0 ? hidden[0] : 99);
  waitpid(child, &status, 0);
  mprotect(hidden, PAGE, PROT_READ);
  printf("%d %d %d %d, %d %d %d, %ld %ld, signal %d\n", hidden[0], wiped[0], copied[0], data,
    shared[0][0], shared[1][0], shared[2][0], (long)other, own, WTERMSIG(status));
  return 0;
}
