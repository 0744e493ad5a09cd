// Masks, handlers, alternate stacks, faults, restarts and timers.

#include <fenv.h>
#include <setjmp.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include "machine.h"
#include "report.h"

static volatile int caught, code, value, order, onAlternate;
static void *volatile address;
static char alternate[65536];
static sigjmp_buf back;
static int ends[2];

static void note(int signal, siginfo_t *info, void *context) {
  char local;
  caught++;
  code = info->si_code;
  value = info->si_value.sival_int;
  order = order * 10 + value;
  onAlternate = &local > alternate && &local < alternate + sizeof alternate;
  clearKept();
  fesetround(FE_UPWARD);
}

static void leave(int signal, siginfo_t *info, void *context) {
  address = info->si_addr;
  code = info->si_code;
  siglongjmp(back, 1);
}

static void skip(int signal, siginfo_t *info, void *context) {
  skipInvalidInstruction(context, 42);
}

static void feed(int signal, siginfo_t *info, void *context) { write(ends[1], "x", 1); }

static void on(int signal, void (*handler)(int, siginfo_t *, void *), int flags) {
  sigaction(signal, &(struct sigaction){ .sa_sigaction = handler, .sa_flags = SA_SIGINFO | flags }, NULL);
}

static void soon(void) { setitimer(ITIMER_REAL, &(struct itimerval){ .it_value = { 0, 20000 } }, NULL); }

static void masks(void) {
  sigset_t set, none, pending;
  sigemptyset(&none);
  sigemptyset(&set);
  sigaddset(&set, SIGUSR1);
  sigaddset(&set, SIGRTMIN);
  on(SIGUSR1, note, 0);
  on(SIGRTMIN, note, 0);
  sigprocmask(SIG_BLOCK, &set, NULL);
  kill(getpid(), SIGUSR1);
  kill(getpid(), SIGUSR1);
  sigpending(&pending);
  SHOW(sigismember(&pending, SIGUSR1));
  SHOW(caught);
  SHOW(sigsuspend(&none));
  SHOW(caught);
  SHOW(code);
  sigprocmask(SIG_BLOCK, NULL, &pending);
  SHOW(sigismember(&pending, SIGUSR1));
  for (int i = 1; i <= 3; i++) sigqueue(getpid(), SIGRTMIN, (union sigval){ i });
  siginfo_t info;
  SHOW(sigwaitinfo(&set, &info) - SIGRTMIN);
  SHOW(info.si_value.sival_int);
  sigprocmask(SIG_UNBLOCK, &set, NULL);
  SHOW(order);
  SHOW(sigtimedwait(&set, NULL, &(struct timespec){ 0, 1000000 }));
  SHOW(sigaction(SIGKILL, &(struct sigaction){ 0 }, NULL));
}

static void frames(void) {
  long kept = callKeeping(1234567, SYS_kill, getpid(), SIGUSR1);
  SHOW(kept);
  SHOW(fegetround() == FE_TONEAREST);
  sigaltstack(&(stack_t){ .ss_sp = alternate, .ss_size = sizeof alternate }, NULL);
  on(SIGUSR2, note, SA_ONSTACK | SA_RESETHAND);
  raise(SIGUSR2);
  SHOW(onAlternate);
  IN_CHILD(raise(SIGUSR2));
  on(SIGSEGV, leave, SA_ONSTACK);
  char *page = mmap(NULL, 4096, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (!sigsetjmp(back, 1)) page[7] = 1;
  SHOW((char *)address - page);
  SHOW(code);
  on(SIGILL, skip, 0);
  SHOW(invalidInstruction());
  IN_CHILD(signal(SIGSEGV, SIG_IGN); page[0] = 1);
  IN_CHILD(volatile int zero = 0; SHOW(7 / zero));
  IN_CHILD(abort());
  IN_CHILD(raise(SIGRTMIN + 5));
}

static void interruptions(void) {
  char byte;
  struct timespec rest;
  pipe(ends);
  on(SIGALRM, feed, SA_RESTART);
  soon();
  SHOW(read(ends[0], &byte, 1));
  on(SIGALRM, note, 0);
  setitimer(ITIMER_REAL, &(struct itimerval){ { 0, 20000 }, { 0, 20000 } }, NULL);
  SHOW(read(ends[0], &byte, 1));
  SHOW(nanosleep(&(struct timespec){ 500, 0 }, &rest));
  SHOW(rest.tv_sec > 400);
  alarm(100);
  SHOW(alarm(0) > 90);
  timer_t timer;
  sigset_t set;
  siginfo_t info;
  sigfillset(&set);
  sigdelset(&set, SIGCHLD);
  sigprocmask(SIG_BLOCK, &set, NULL);
  timer_create(CLOCK_MONOTONIC, &(struct sigevent){ .sigev_signo = SIGUSR1, .sigev_value = { 9 } }, &timer);
  timer_settime(timer, 0, &(struct itimerspec){ .it_value = { 0, 1000000 } }, NULL);
  sigemptyset(&set);
  sigaddset(&set, SIGUSR1);
  SHOW(sigwaitinfo(&set, &info));
  SHOW(info.si_code);
  SHOW(info.si_value.sival_int);
  SHOW(timer_delete(timer));
}

int main(void) {
  masks();
  frames();
  interruptions();
  return 0;
}
