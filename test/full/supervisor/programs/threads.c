// Locks, conditions and barriers, also robust ones and those between processes.

#include <pthread.h>
#include <semaphore.h>
#include <sys/mman.h>
#include <time.h>
#include "report.h"

static pthread_mutex_t lock;
static pthread_barrier_t barrier;
static __thread long own;
static long total;

static void *count(void *step) {
  double sum = 0;
  pthread_barrier_wait(&barrier);
  for (int i = 0; i < 100; i++) {
    pthread_mutex_lock(&lock);
    long before = total;
    sched_yield();
    total = before + 1;
    pthread_mutex_unlock(&lock);
    own += (long)step;
    sum += 0.5;
  }
  return (void *)(own + (long)sum);
}

static void makeLock(pthread_mutex_t *mutex, int protocol, int robust) {
  pthread_mutexattr_t kind;
  pthread_mutexattr_init(&kind);
  pthread_mutexattr_setprotocol(&kind, protocol);
  pthread_mutexattr_setrobust(&kind, robust);
  pthread_mutexattr_setpshared(&kind, robust);
  pthread_mutex_init(mutex, &kind);
}

static void contend(int protocol) {
  pthread_t threads[4];
  void *result;
  makeLock(&lock, protocol, 0);
  pthread_barrier_init(&barrier, NULL, 4);
  for (long i = 0; i < 4; i++) pthread_create(&threads[i], NULL, count, (void *)i);
  for (int i = 0; i < 4; i++) SHOW(pthread_join(threads[i], &result) ?: (long)result);
  SHOW(total);
}

static void *sleeper(void *unused) { for (;;) pause(); }
static void *outlive(void *first) { pthread_join((pthread_t)first, NULL); _exit(9); }

static void betweenProcesses(int protocol) {
  struct { pthread_mutex_t lock; sem_t ready; } *shared =
    mmap(NULL, 4096, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  makeLock(&shared->lock, protocol, 1);
  sem_init(&shared->ready, 1, 0);
  if (fork() == 0) {
    pthread_mutex_lock(&shared->lock);
    usleep(1000);
    sem_post(&shared->ready);
    usleep(1000);
    raise(SIGKILL);
  }
  SHOW(sem_wait(&shared->ready));
  SHOW(pthread_mutex_lock(&shared->lock) == EOWNERDEAD);
  wait(NULL);
}

int main(void) {
  pthread_t thread;
  void *result;
  struct timespec soon;
  contend(PTHREAD_PRIO_NONE);
  contend(PTHREAD_PRIO_INHERIT);
  betweenProcesses(PTHREAD_PRIO_NONE);
  betweenProcesses(PTHREAD_PRIO_INHERIT);
  pthread_cond_t never = PTHREAD_COND_INITIALIZER;
  clock_gettime(CLOCK_REALTIME, &soon);
  soon.tv_nsec = 999999999 - (999999999 - soon.tv_nsec) * 0.99;
  pthread_mutex_lock(&lock);
  SHOW(pthread_cond_timedwait(&never, &lock, &soon) == ETIMEDOUT);
  pthread_create(&thread, NULL, sleeper, NULL);
  pthread_cancel(thread);
  SHOW(pthread_join(thread, &result) == 0 && result == PTHREAD_CANCELED);
  IN_CHILD(pthread_create(&thread, NULL, outlive, (void *)pthread_self()); pthread_exit(NULL));
  return 0;
}
