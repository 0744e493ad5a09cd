// burn THREADS: each thread computes until its own CPU clock shows 100 ms. Prints the allowed cores and the elapsed ms.

#include <pthread.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static long ms(clockid_t clock) {
  struct timespec now;
  clock_gettime(clock, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void *burn(void *unused) {
  while (ms(CLOCK_THREAD_CPUTIME_ID) < 100) {
    for (volatile int round = 0; round < 300000; round++);
    ms(CLOCK_MONOTONIC);
  }
  return NULL;
}

int main(int count, char **words) {
  pthread_t threads[8];
  cpu_set_t cores;
  // A fork and an exit have charges of their own, which a re-execution must repeat.
  if (fork() == 0) return 0;
  wait(NULL);
  long began = ms(CLOCK_MONOTONIC);
  for (int each = 0; each < atoi(words[1]); each++) pthread_create(&threads[each], NULL, burn, NULL);
  for (int each = 0; each < atoi(words[1]); each++) pthread_join(threads[each], NULL);
  sched_getaffinity(0, sizeof cores, &cores);
  printf("%d %ld\n", CPU_COUNT(&cores), ms(CLOCK_MONOTONIC) - began);
}
