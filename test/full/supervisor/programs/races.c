// Two workers add to one counter, and the program prints how many additions were lost.
//   near, far: the read and the write lie between two system calls, close to the first or behind a long computation
//   processes: as near, in shared memory
//   locked: a mutex guards them, and the work in between uses string instructions, vectors, the clock and signals

#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define ROUNDS 600

static volatile long *counter;
static const char *mode;
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

static void compute(int rounds) {
  for (volatile int round = 0; round < rounds; round++);
}

static void add_one(void) {
  long seen = *counter;
  long next = (seen * 6 + 6) / 2;
  next = next / 3;
  *counter = next;
}

static void check_state(int round) {
  char from[9000], to[9000];
  struct timespec before, after;
  clock_gettime(CLOCK_MONOTONIC, &before);
  memset(from, round, sizeof from);
  memmove(to, from, sizeof to - round % 2);
  double half = round / 2.0;
  clock_gettime(CLOCK_MONOTONIC, &after);
  long passed = (after.tv_sec - before.tv_sec) * 1000000000 + after.tv_nsec - before.tv_nsec;
  if (memcmp(from, to, sizeof to - 1) || half * 2 != round || passed < 0) abort();
}

static void *work(void *unused) {
  int is_far = !strcmp(mode, "far"), is_locked = !strcmp(mode, "locked");
  for (int round = 0; round < ROUNDS; round++) {
    usleep(1000);
    if (is_far) compute(20000);
    if (is_locked) {
      check_state(round);
      pthread_mutex_lock(&mutex);
    }
    add_one();
    if (is_locked) pthread_mutex_unlock(&mutex);
  }
  return NULL;
}

// Several threads wait at one call site.
static void *idle(void *unused) {
  for (int round = 0; round < 100; round++) usleep(1000);
  return NULL;
}

static void on_alarm(int signal) { check_state(signal); }

int main(int count, char **words) {
  mode = words[1];
  counter = mmap(NULL, sizeof *counter, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  signal(SIGALRM, on_alarm);
  if (!strcmp(mode, "locked")) setitimer(ITIMER_REAL, &(struct itimerval){{0, 7000}, {0, 7000}}, NULL);
  pthread_t other;
  for (int more = 0; more < 4 && !strcmp(mode, "locked"); more++) pthread_create(&other, NULL, idle, NULL);
  int forks = !strcmp(mode, "processes");
  if (!forks) pthread_create(&other, NULL, work, NULL);
  else if (fork() == 0) _exit(work(NULL) != NULL);
  work(NULL);
  if (forks) wait(NULL);
  else pthread_join(other, NULL);
  printf("lost %ld\n", 2 * ROUNDS - *counter);
}
