// A pseudo-terminal: its line discipline, its size and its job control.
#include "sockets.h"
#include <termios.h>

static char buffer[99];

// Reads until `size` bytes have come, and prints them as numbers.
static void expect(int descriptor, int size) {
  for (char byte; size > 0 && read(descriptor, &byte, 1) == 1; size--) dprintf(1, "%d ", byte);
  dprintf(1, "\n");
}

int main(void) {
  struct termios settings;
  struct winsize size = { 30, 100 };
  int master = posix_openpt(O_RDWR | O_NOCTTY), status;
  SHOW(open(ptsname(master), O_RDWR | O_NOCTTY));
  SHOW(grantpt(master) + unlockpt(master));
  int slave = open(ptsname(master), O_RDWR | O_NOCTTY);
  SHOW(isatty(slave) + tcgetattr(slave, &settings));
  dprintf(1, "%x %x %x %x\n", settings.c_iflag, settings.c_oflag, settings.c_lflag, settings.c_cc[VINTR]);
  SHOW(write(master, "ab\177c\r", 5));
  SHOW(read(slave, buffer, 99));
  expect(master, 8);
  SHOW(write(master, "\4", 1) + read(slave, buffer, 99));
  SHOW(ioctl(master, TIOCSWINSZ, &size));
  size.ws_col = 0;
  SHOW(ioctl(slave, TIOCGWINSZ, &size) + size.ws_col);
  SHOW(tcgetpgrp(slave));
  if (fork() == 0) {
    signal(SIGINT, SIG_DFL);
    setsid();
    ioctl(slave, TIOCSCTTY, 0);
    dprintf(open("/dev/tty", O_WRONLY), "%d\n", tcgetpgrp(slave) == getpid());
    _exit(read(slave, buffer, 1));
  }
  expect(master, 3);
  SHOW(write(master, "\3", 1));
  wait(&status);
  SHOW(WTERMSIG(status));
  expect(master, 2);
  cfmakeraw(&settings);
  tcsetattr(slave, TCSANOW, &settings);
  SHOW(write(master, "\r\3\377", 3) + write(slave, "\n", 1));
  expect(slave, 3);
  expect(master, 1);
  close(slave);
  SHOW(events(master, POLLIN));
  SHOW(read(master, buffer, 1));
}
