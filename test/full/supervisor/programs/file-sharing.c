// What processes share through a file: locks and mappings.

#include <fcntl.h>
#include <sys/file.h>
#include <sys/mman.h>
#include "report.h"

#define PAGE 4096
#define BOTH (PROT_READ | PROT_WRITE)

static int lock(int file, int command, int type, int start, int length) {
  return fcntl(file, command, &(struct flock){ .l_type = type, .l_start = start, .l_len = length });
}

static void show_conflict(int file, int start) {
  struct flock asked = { .l_type = F_WRLCK, .l_start = start };
  fcntl(file, F_GETLK, &asked);
  dprintf(1, "type %d from %ld for %ld, of the parent: %d\n", asked.l_type, asked.l_start, asked.l_len,
    asked.l_pid == getppid());
}

static void locks(void) {
  int file = open("locked", O_RDWR | O_CREAT, 0644), other = open("locked", O_RDWR), ends[2], status;
  SHOW(lock(file, F_SETLK, F_WRLCK, 0, 10) + lock(file, F_SETLK, F_WRLCK, 10, 10) + lock(file, F_SETLK, F_UNLCK, 5, 2));
  IN_CHILD(show_conflict(file, 0); show_conflict(file, 5); SHOW(lock(file, F_SETLK, F_RDLCK, 8, 1)));
  SHOW(lock(other, F_OFD_SETLK, F_RDLCK, 0, 1));
  close(open("locked", O_RDONLY));
  IN_CHILD(SHOW(lock(file, F_SETLK, F_WRLCK, 0, 0)));
  SHOW(lock(file, F_SETLK, F_WRLCK, 0, 1));

  pipe(ends);
  if (fork() == 0) {
    lock(file, F_SETLK, F_WRLCK, 1, 1);
    write(ends[1], "", 1);
    _exit(lock(file, F_SETLKW, F_WRLCK, 0, 1) == 0 ? 0 : errno);
  }
  read(ends[0], &status, 1);
  // Whichever of the two waits second is told of the deadlock.
  int failure = lock(file, F_SETLKW, F_WRLCK, 1, 1) == 0 ? 0 : errno;
  lock(file, F_SETLK, F_UNLCK, 0, 0);
  wait(&status);
  SHOW(failure + WEXITSTATUS(status) == EDEADLK);

  SHOW(flock(file, LOCK_SH) + flock(other, LOCK_SH));
  SHOW(flock(other, LOCK_EX | LOCK_NB));
  SHOW(close(file) + flock(other, LOCK_EX | LOCK_NB));
}

static void mappings(void) {
  int file = open("mapped", O_RDWR | O_CREAT, 0644);
  char byte;
  write(file, "abc", 3);
  char *seen = mmap(NULL, 100 * PAGE, PROT_READ, MAP_SHARED, open("mapped", O_RDONLY), 0);
  char *shared = mmap(NULL, 100 * PAGE, BOTH, MAP_SHARED, file, 0);
  char *own = mmap(NULL, PAGE, BOTH, MAP_PRIVATE, file, 0);
  SHOW(mmap(NULL, PAGE, BOTH, MAP_SHARED, open("mapped", O_RDONLY), 0));
  SHOW(mmap(NULL, PAGE, BOTH, MAP_SHARED_VALIDATE | MAP_SYNC, file, 0));
  own[0] = 'o';
  shared[1] = 's';
  SHOW(pwrite(file, "w", 1, 2) + pread(file, &byte, 1, 1));
  dprintf(1, "%.3s %.3s %c\n", seen, own, byte);
  IN_CHILD(byte = seen[50 * PAGE]);
  SHOW(pwrite(file, "far", 3, 50 * PAGE) + seen[50 * PAGE]);
  IN_CHILD(*(char *)mmap(NULL, PAGE, BOTH, MAP_SHARED, open("mapped", O_RDWR), 20 * PAGE) = 'c');
  SHOW(seen[20 * PAGE] + msync(shared, PAGE, MS_SYNC));
  shared[30 * PAGE] = 'u';
  SHOW(munmap(shared, 100 * PAGE) + munmap(seen, 100 * PAGE) + munmap(own, PAGE));
  SHOW(pread(file, &byte, 1, 30 * PAGE) + byte);
  SHOW(pread(file, &byte, 1, 20 * PAGE) + byte);

  char *later = mmap(NULL, PAGE, PROT_READ, MAP_SHARED, file, 0);
  SHOW(mprotect(later, PAGE, BOTH));
  later[0] = 'l';
  SHOW(munmap(later, PAGE) + pread(file, &byte, 1, 0) + byte);

  int memory = memfd_create("name", MFD_ALLOW_SEALING);
  SHOW(write(memory, "m", 1) + *(char *)mmap(NULL, PAGE, PROT_READ, MAP_PRIVATE, memory, 0));
  SHOW(fcntl(memory, F_ADD_SEALS, F_SEAL_GROW) + write(memory, "m", 1));
}

int main(void) {
  locks();
  mappings();
}
