// What would differ from run to run on a real machine, and what would hang or harm a lab. The argument chooses.

#include <pthread.h>
#include <sys/auxv.h>
#include <sys/random.h>
#include <sys/syscall.h>
#include <time.h>
#include "machine.h"
#include "report.h"

static volatile int flag;

static void *write50(void *letter) {
  for (int i = 0; i < 50; i++) write(1, letter, 1);
  return NULL;
}

static void *raiseFlag(void *unused) {
  usleep(1000);
  flag = 1;
  return NULL;
}

static long nanoseconds(clockid_t clock) {
  struct timespec now;
  clock_gettime(clock, &now);
  return now.tv_sec * 1000000000 + now.tv_nsec;
}

static void chance(void) {
  pthread_t threads[3];
  long drawn;
  for (int i = 0; i < 3; i++) pthread_create(&threads[i], NULL, write50, "abc" + i);
  for (int i = 0; i < 3; i++) pthread_join(threads[i], NULL);
  getrandom(&drawn, sizeof drawn, 0);
  printf("\n%ld\n%ld\n%ld\n%ld\n%ld %p %p\n", drawn, *(long *)getauxval(AT_RANDOM), counter(),
    nanoseconds(CLOCK_REALTIME), hardwareRandom(), &drawn, malloc(1 << 20));
}

static void spin(void) {
  pthread_t thread;
  pthread_create(&thread, NULL, raiseFlag, NULL);
  while (!flag);
  long until = nanoseconds(CLOCK_MONOTONIC) + 2000000;
  while (nanoseconds(CLOCK_MONOTONIC) < until);
  printf("%ld\n", nanoseconds(CLOCK_MONOTONIC));
}

static void pollAndCount(void) {
  static long polls, budget;
  static int pairs;
  pthread_t thread;
  pthread_create(&thread, NULL, raiseFlag, NULL);
  while (!flag) __sync_add_and_fetch(&polls, 1), __sync_add_and_fetch(&pairs, 2), __sync_sub_and_fetch(&budget, 3);
  printf("%ld %d %d\n", polls, pairs == (int) (2 * polls), budget == -3 * polls);
}

// Loops that only their own counter in memory ends: by a comparison, and by the flags of a subtraction.
static void countToEnd(void) {
  static long up, down = 20000000;
#ifdef __x86_64__
  asm volatile("1: lock incq %0; cmpq $20000000, %0; jne 1b" : "+m"(up));
  asm volatile("1: lock decq %0; nop; jnz 1b" : "+m"(down));
#else
  while (__sync_add_and_fetch(&up, 1) != 20000000);
  while (--*(volatile long *)&down);
#endif
  printf("%ld %ld\n", up, down);
}

static void tick(void) {
  for (;; sleep(1)) dprintf(1, "%ld %ld\n", time(NULL), nanoseconds(CLOCK_MONOTONIC) / 1000000000);
}

static void escape(void) {
  SHOW(syscall(SYS_lookup_dcookie));
  SHOW(syscall(SYS_lookup_dcookie));
  SHOW(syscall(0x40000000 | SYS_getpid));
  SHOW(access("/proc/version", F_OK) == 0 && access("/usr/bin/gcc", F_OK) != 0);
}

int main(int argc, char **argv) {
  if (strcmp(argv[1], "chance") == 0) chance();
  if (strcmp(argv[1], "spin") == 0) spin();
  if (strcmp(argv[1], "poll") == 0) pollAndCount();
  if (strcmp(argv[1], "finite") == 0) countToEnd();
  if (strcmp(argv[1], "tick") == 0) tick();
  if (strcmp(argv[1], "escape") == 0) escape();
  if (strcmp(argv[1], "count") == 0) for (;;) flag++;
  if (strcmp(argv[1], "fill") == 0) for (;;) memset(malloc(1 << 20), 1, 1 << 20);
  if (strcmp(argv[1], "shell") == 0) return system("echo simulated; exit 3") >> 8;
  return 0;
}
