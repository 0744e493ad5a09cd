// select, epoll, and the descriptors that report events.
#include "sockets.h"
#include <stdint.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/signalfd.h>
#include <sys/timerfd.h>

static struct epoll_event found[4];
static uint64_t count;

static int watch(int epoll, int operation, int descriptor, unsigned wanted) {
  struct epoll_event event = { wanted, { .u64 = 0xfedcba9876543210 } };
  return epoll_ctl(epoll, operation, descriptor, &event);
}

static int ready(int epoll) { return epoll_wait(epoll, found, 4, 0); }
static void ignore(int signal) {}

static void triggers(void) {
  int epoll = epoll_create1(0), outer = epoll_create1(0), counter = eventfd(1, EFD_NONBLOCK);
  SHOW(watch(epoll, EPOLL_CTL_MOD, counter, EPOLLIN));
  SHOW(watch(epoll, EPOLL_CTL_ADD, counter, EPOLLIN));
  SHOW(watch(epoll, EPOLL_CTL_ADD, counter, EPOLLIN));
  SHOW(watch(epoll, EPOLL_CTL_ADD, open("/dev/null", O_RDONLY), EPOLLIN));
  SHOW(ready(epoll) + ready(epoll));
  SHOW(found[0].data.u64 == 0xfedcba9876543210 && found[0].events == EPOLLIN);
  watch(epoll, EPOLL_CTL_MOD, counter, EPOLLIN | EPOLLET);
  SHOW(ready(epoll) + ready(epoll));
  SHOW(eventfd_write(counter, 2) + ready(epoll));
  watch(epoll, EPOLL_CTL_MOD, counter, EPOLLIN | EPOLLONESHOT);
  SHOW(ready(epoll));
  SHOW(eventfd_write(counter, 2) + ready(epoll));
  SHOW(watch(epoll, EPOLL_CTL_MOD, counter, EPOLLIN | EPOLLEXCLUSIVE));
  watch(outer, EPOLL_CTL_ADD, epoll, EPOLLIN);
  SHOW(watch(epoll, EPOLL_CTL_ADD, outer, EPOLLIN));
  SHOW(ready(outer));
  watch(epoll, EPOLL_CTL_MOD, counter, EPOLLIN);
  SHOW(ready(outer));
  int copy = dup(counter);
  SHOW(close(counter) + ready(epoll));
  SHOW(eventfd_read(copy, &count) + count);
  SHOW(eventfd_read(copy, &count));
  SHOW(eventfd_write(copy, 1) + close(copy) + ready(epoll));
  int semaphore = eventfd(2, EFD_SEMAPHORE);
  SHOW(eventfd_read(semaphore, &count) + count);
  SHOW(read(semaphore, &count, 4));
}

static void timers(void) {
  int timer = timerfd_create(CLOCK_MONOTONIC, 0), epoll = epoll_create(1);
  struct itimerspec soon = { { 100, 0 }, { 0, 5000000 } }, past = { {}, { 1, 0 } }, left;
  timerfd_settime(timer, 0, &soon, NULL);
  watch(epoll, EPOLL_CTL_ADD, timer, EPOLLIN);
  SHOW(epoll_wait(epoll, found, 4, -1));
  SHOW(read(timer, &count, 8) + count);
  SHOW(epoll_wait(epoll, found, 4, 2));
  SHOW(timerfd_gettime(timer, &left) + left.it_interval.tv_sec + (left.it_value.tv_sec > 50));
  timer = timerfd_create(CLOCK_REALTIME, 0);
  timerfd_settime(timer, TFD_TIMER_ABSTIME, &past, NULL);
  SHOW(read(timer, &count, 8) + count);
}

static void signals(void) {
  sigset_t blocked, none;
  struct signalfd_siginfo info;
  struct timespec long_time = { 100 };
  sigemptyset(&none);
  sigemptyset(&blocked);
  sigaddset(&blocked, SIGUSR1);
  sigaddset(&blocked, SIGCHLD);
  sigprocmask(SIG_BLOCK, &blocked, NULL);
  int queue = signalfd(-1, &blocked, 0);
  SHOW(events(queue, 0));
  if (fork() == 0) _exit(raise(SIGUSR1) + read(queue, &info, sizeof info) == sizeof info ? info.ssi_signo : 0);
  SHOW(events(queue, POLLIN));
  SHOW(read(queue, &info, sizeof info));
  dprintf(1, "signal %u code %d status %d\n", info.ssi_signo, info.ssi_code, info.ssi_status);
  signal(SIGUSR1, ignore);
  raise(SIGUSR1);
  SHOW(ppoll(NULL, 0, &long_time, &none));
  raise(SIGUSR1);
  SHOW(epoll_pwait(epoll_create(1), found, 4, -1, &none));
  raise(SIGUSR1);
  SHOW(pselect(0, NULL, NULL, NULL, NULL, &none));
}

static void selecting(void) {
  int ends[2];
  fd_set input, output;
  struct timeval patience = { 0, 3000 };
  SHOW(pipe(ends));
  FD_ZERO(&input);
  FD_SET(ends[0], &input);
  SHOW(select(64, &input, NULL, NULL, &patience) + FD_ISSET(ends[0], &input) + patience.tv_usec);
  FD_SET(ends[0], &input);
  output = input;
  FD_SET(ends[1], &output);
  SHOW(write(ends[1], "x", 1) + select(64, &input, &output, NULL, NULL) + FD_ISSET(ends[0], &output));
  close(ends[0]);
  SHOW(select(64, &input, NULL, NULL, NULL));
  SHOW(events(ends[0], 0));
}

int main(void) {
  triggers();
  timers();
  signals();
  selecting();
}
