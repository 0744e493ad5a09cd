// Busy loops that end when another thread has slept for 50 ms. The argument chooses what they do in each round.
// The program prints its rounds and the milliseconds that it took.

#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define HEAP_BYTES (8 << 20)
#define CHUNK_BYTES (64 << 10)

static volatile int flag;

static long milliseconds(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void *raiseFlag(void *unused) {
  for (int i = 0; i < 50; i++) usleep(1000);
  flag = 1;
  return NULL;
}

// As a collected heap does, it reuses its memory without a call, and reads the clock now and then.
static void allocate(long round) {
  static char *heap;
  if (heap == NULL) heap = malloc(HEAP_BYTES);
  memset(heap + round * CHUNK_BYTES % HEAP_BYTES, 1 + round % 251, CHUNK_BYTES);
  milliseconds();
}

static void compute(long steps) {
  for (volatile long step = 0; step < steps; step++);
}

int main(int argc, char **argv) {
  const char *kind = argv[1];
  long began = milliseconds(), round = 0;
  int zeros = open("/dev/zero", O_RDWR);
  char byte;
  pthread_t thread;
  pthread_create(&thread, NULL, raiseFlag, NULL);
  for (; !flag; round++) {
    if (strcmp(kind, "allocate") == 0) allocate(round);
    if (strcmp(kind, "watch") == 0) milliseconds();
    if (strcmp(kind, "log") == 0) compute(500000), write(zeros, "waiting\n", 8);
    if (strcmp(kind, "load") == 0) allocate(round), read(zeros, &byte, 1), flag |= round == 2000;
  }
  printf("%ld %ld\n", round, milliseconds() - began);
}
