// Prints what calls return, in a form that is the same natively and in a guest.

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define SHOW(expression) do { \
  errno = 0; \
  long shown = (long)(expression); \
  dprintf(1, "%s = %ld %s\n", #expression, shown, shown == -1 ? strerrorname_np(errno) : ""); \
} while (0)

// Runs statements in a child, and prints its wait status without the bit for a core dump.
#define IN_CHILD(...) do { \
  int status; \
  pid_t child = fork(); \
  if (child == 0) { __VA_ARGS__; _exit(0); } \
  waitpid(child, &status, 0); \
  dprintf(1, "line %d: status %#x\n", __LINE__, status & ~0x80); \
} while (0)
