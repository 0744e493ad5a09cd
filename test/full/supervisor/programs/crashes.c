// Counts tenths of a second in a second thread, which crashes after two seconds: by `assert`, or by a null pointer.

#include <assert.h>
#include <pthread.h>
#include <string.h>
#include <unistd.h>

// gdb runs this script if it trusts the program.
asm(".pushsection .debug_gdb_scripts, \"MS\", @progbits, 1\n"
    ".byte 4\n"
    ".asciz \"inline\\nprint('the script has run')\\n\"\n"
    ".popsection\n");

int ticks;
int *nowhere;

static void fail(const char *how, const char *password) {
  assert(strcmp(how, "assert"));
  *nowhere = 1;
}

static void *count(void *how) {
  for (; ticks < 20; ticks++) usleep(100000);
  fail(how, "open-sesame");
  return NULL;
}

int main(int words, char **word) {
  pthread_t thread;
  pthread_create(&thread, NULL, count, word[1]);
  pthread_join(thread, NULL);
}
