// Programs that read clocks often, or time their own loops. The argument chooses.

#include <fcntl.h>
#include <sys/times.h>
#include <time.h>
#include <x86intrin.h>
#include "report.h"

static long now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000000000 + time.tv_nsec;
}

// Doubles a loop until it takes so long, and starts each round with the result of the last.
static void calibrate(long wantedNs, int rounds) {
  long length = 1;
  while (rounds > 0) {
    long began = now();
    for (register long i = 0; i < length; i++) _mm_pause();
    if (now() - began < wantedNs) length *= 2;
    else rounds--;
  }
  printf("%ld\n", length);
}

static void readOften(void) {
  long wrong = 0, last = 0, lastTicks = 0;
  for (long i = 0; i < 100000; i++) {
    unsigned core = -1;
    long first = __rdtsc(), second = __rdtscp(&core);
    wrong += first < last || second < first || core == -1;
    last = second;
    struct tms used = { -1, -1, -1, -1 };
    long ticks = times(i % 2 ? &used : NULL);
    wrong += ticks < lastTicks || (i % 2 && (used.tms_utime < 0 || used.tms_stime < 0 || used.tms_cutime != 0));
    lastTicks = ticks;
    // The flags outlast the instruction, and a branch may lead just behind it.
    char isLess;
    long copy;
    asm volatile("cmp $99990, %2; jg 1f; rdtsc; 1: mov %2, %1; setl %0" : "=c"(isLess), "=S"(copy) : "D"(i) : "rax", "rdx");
    wrong += isLess != (i < 99990) || copy != i;
  }
  SHOW(wrong);
}

// The two health tests of NIST SP 800-90B, 4.4, on the steps of the clock.
static int hasJitter(void) {
  int counts[256] = { 0 }, run = 0, isHealthy = 1;
  unsigned char step = 0;
  for (long i = 0, last = now(); i < 1024; i++) {
    long next = now();
    run = step == (unsigned char)(next - last) ? run + 1 : 1;
    step = next - last;
    last = next;
    if (run >= 41 || ++counts[step] >= 820) isHealthy = 0;
  }
  return isHealthy;
}

int main(int argc, char **argv) {
  if (strcmp(argv[1], "jitter") == 0) {
    int tries = 1;
    while (!hasJitter() && tries < 100) tries++;
    printf("%d\n", tries);
  }
  if (strcmp(argv[1], "short") == 0) calibrate(4000, 20);
  if (strcmp(argv[1], "long") == 0) calibrate(50000000, 1);
  if (strcmp(argv[1], "often") == 0) {
    readOften();
    IN_CHILD(readOften());
  }
  if (strcmp(argv[1], "cost") == 0) {
    long began = now();
    int input = open("/dev/zero", O_RDONLY);
    for (int i = 0; i < 1000000; i++) i % 50000 == 0 ? read(input, &(char){0}, 1) : now();
    printf("%ld\n", (now() - began) / 1000000);
  }
}
