// What only arm64 has: its system registers, signed return addresses and exclusive stores. The argument chooses.

#include <pthread.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/utsname.h>
#include "machine.h"
#include "report.h"

static volatile int lock;

static void processor(void) {
  struct utsname names;
  long address = 0x1000;
  uname(&names);
  asm volatile("mov x30, %0; paciasp; mov %0, x30" : "+r"(address) :: "x30");
  printf("%s %s, signed %lx\n", names.machine, (char *)getauxval(AT_PLATFORM), address);
  printf("hwcap %lx %lx, midr %lx, pfr %lx %lx, isar %lx %lx, %ld Hz\n", getauxval(AT_HWCAP), getauxval(AT_HWCAP2),
    MRS(midr_el1), MRS(id_aa64pfr0_el1), MRS(id_aa64pfr1_el1), MRS(id_aa64isar0_el1), MRS(id_aa64isar1_el1),
    MRS(cntfrq_el0));
}

static void *unlock(void *unused) {
  usleep(300);
  lock = 0;
  return NULL;
}

static void lockForAWhile(void) {
  pthread_t thread;
  lock = 1;
  pthread_create(&thread, NULL, unlock, NULL);
}

static void exclusive(void) {
  lockForAWhile();
  asm volatile("mov w2, 1; 1: ldaxr w0, %0; stxr w1, w2, %0; cbnz w1, 1b; cbnz w0, 1b" : "+Q"(lock)
    :: "x0", "x1", "x2");
  SHOW(lock);
}

static void generated(void) {
  unsigned *code = mmap(NULL, 4096, PROT_READ | PROT_WRITE | PROT_EXEC, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  code[0] = 0xd53be040; // mrs x0, cntvct_el0
  code[1] = 0xd65f03c0; // ret
  __builtin___clear_cache(code, code + 2);
  long before = counter();
  printf("%ld ns later\n", ((long (*)(void))code)() - before);
}

int main(int argc, char **argv) {
  if (strcmp(argv[1], "processor") == 0) processor();
  if (strcmp(argv[1], "exclusive") == 0) exclusive();
  if (strcmp(argv[1], "generated") == 0) generated();
  return 0;
}
