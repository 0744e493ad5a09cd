// Anonymous mappings, the heap, and what a child shares of them.

#include <pthread.h>
#include <sys/mman.h>
#include "report.h"

#define PAGE 4096
#define BOTH (PROT_READ | PROT_WRITE)
#define OWN (MAP_PRIVATE | MAP_ANONYMOUS)

static char zeroed[100000];

static int deep(int levels) {
  volatile char room[1024] = { 1 };
  return levels == 0 ? 0 : deep(levels - 1) + room[0];
}

int main(void) {
  char *own = mmap(NULL, 4 * PAGE, BOTH, OWN, -1, 0);
  char *shared = mmap(NULL, PAGE, BOTH, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  IN_CHILD(own[0] = shared[0] = 1);
  SHOW(own[0] * 10 + shared[0] + zeroed[99999]);
  SHOW(mmap(NULL, 0, BOTH, OWN, -1, 0));
  SHOW(mmap(own + 1, PAGE, BOTH, OWN | MAP_FIXED, -1, 0));
  SHOW(mmap(own, PAGE, BOTH, OWN | MAP_FIXED_NOREPLACE, -1, 0));
  SHOW(mmap(NULL, 1L << 60, BOTH, OWN, -1, 0));
  SHOW(munmap(own + 2 * PAGE, PAGE));
  IN_CHILD(own[2 * PAGE] = 1);
  SHOW(msync(own, 4 * PAGE, MS_ASYNC));
  SHOW(write(1, own + 2 * PAGE, 1));
  own[5] = 7;
  SHOW(mremap(own, 2 * PAGE, 3 * PAGE, 0) == own);
  SHOW(munmap(own + 2 * PAGE, PAGE));
  SHOW(mremap(own, 2 * PAGE, 100 * PAGE, 0));
  char *moved = mremap(own, 2 * PAGE, 100 * PAGE, MREMAP_MAYMOVE);
  SHOW(moved[5] + moved[99 * PAGE]);
  SHOW(mmap(own, PAGE, BOTH, OWN, -1, 0) == own);
  SHOW(madvise(moved, PAGE, MADV_WIPEONFORK));
  IN_CHILD(SHOW(moved[5]));
  SHOW(madvise(moved, PAGE, MADV_DONTNEED) + moved[5]);
  SHOW(madvise(moved, PAGE, 77));
  SHOW(mprotect(moved, PAGE, PROT_NONE));
  IN_CHILD(SHOW(moved[0]));
  char *heap = sbrk(1 << 20);
  heap[(1 << 20) - 1] = 1;
  SHOW((char *)sbrk(0) - heap);
  SHOW(deep(4000));
  IN_CHILD(deep(-1));
  return 0;
}
