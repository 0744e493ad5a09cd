// Sockets of the Unix domain.
#include "sockets.h"
#include <sys/stat.h>
#include <sys/un.h>

static char buffer[99], control[CMSG_SPACE(sizeof(int))];
static int pair[2];

static void names(void) {
  char folder[] = "/tmp/unix-XXXXXX";
  struct sockaddr_un path = { AF_UNIX, "socket" }, seen;
  struct stat status;
  struct ucred peer;
  socklen_t size = sizeof seen;
  int listener = socket(AF_UNIX, SOCK_STREAM, 0), client = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
  if (chdir(mkdtemp(folder)) < 0) exit(1);
  umask(027);
  SHOW(connect(client, NAME(path)));
  SHOW(bind(listener, NAME(path)));
  SHOW(stat("socket", &status) + status.st_mode);
  SHOW(bind(client, NAME(path)));
  SHOW(connect(client, NAME(path)));
  SHOW(connect(socket(AF_UNIX, SOCK_DGRAM, 0), NAME(path)));
  listen(listener, 0);
  SHOW(connect(client, NAME(path)));
  SHOW(connect(socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0), NAME(path)));
  SHOW(getpeername(client, (struct sockaddr *) &seen, &size) + size);
  pid_t child = fork();
  if (child == 0) _exit(connect(socket(AF_UNIX, SOCK_STREAM, 0), NAME(path)));
  accept(listener, NULL, NULL);
  size = sizeof peer;
  getsockopt(accept(listener, NULL, NULL), SOL_SOCKET, SO_PEERCRED, &peer, &size);
  SHOW(peer.pid == child && peer.uid == getuid());
  wait(NULL);
  struct sockaddr_un other = { AF_UNIX, "other" };
  SHOW(link("socket", "other") + unlink("socket"));
  SHOW(connect(socket(AF_UNIX, SOCK_STREAM, 0), NAME(other)));
  SHOW(rename("other", "socket"));
  close(listener);
  SHOW(connect(socket(AF_UNIX, SOCK_STREAM, 0), NAME(path)));
  SHOW(unlink("socket") + rmdir(folder));
}

static void datagrams(void) {
  struct sockaddr_un name = { AF_UNIX };
  socklen_t size = sizeof name;
  int receiver = socket(AF_UNIX, SOCK_DGRAM, 0), sender = socket(AF_UNIX, SOCK_DGRAM, 0);
  SHOW(bind(receiver, (struct sockaddr *) &name, sizeof(sa_family_t)));
  SHOW(getsockname(receiver, (struct sockaddr *) &name, &size) + size);
  SHOW(bind(sender, (struct sockaddr *) &name, size));
  SHOW(send(sender, "x", 1, 0));
  SHOW(sendto(sender, "first", 5, 0, (struct sockaddr *) &name, size));
  SHOW(connect(sender, (struct sockaddr *) &name, size) + send(sender, "second", 6, 0));
  SHOW(recv(receiver, buffer, 2, 0));
  SHOW(recv(receiver, buffer, 99, 0));
  close(receiver);
  SHOW(send(sender, "x", 1, 0));
  socketpair(AF_UNIX, SOCK_SEQPACKET, 0, pair);
  SHOW(write(pair[0], "one", 3) + write(pair[0], "three", 5) + close(pair[0]));
  for (int count = 0; count < 3; count++) SHOW(read(pair[1], buffer, 99));
}

static void pass(int descriptor) {
  struct iovec piece = { "d", 1 };
  struct msghdr message = { NULL, 0, &piece, 1, control, sizeof control };
  *CMSG_FIRSTHDR(&message) = (struct cmsghdr) { CMSG_LEN(sizeof(int)), SOL_SOCKET, SCM_RIGHTS };
  memcpy(CMSG_DATA(CMSG_FIRSTHDR(&message)), &descriptor, sizeof descriptor);
  SHOW(sendmsg(pair[0], &message, 0));
  close(descriptor);
}

static void rights(void) {
  int ends[2], passed;
  struct iovec piece = { buffer, sizeof buffer };
  struct msghdr message = { NULL, 0, &piece, 1, control, sizeof control };
  SHOW(socketpair(AF_UNIX, SOCK_STREAM, 0, pair) + pipe(ends) + write(pair[0], "ab", 2));
  pass(ends[1]);
  SHOW(write(pair[0], "after", 5));
  SHOW(recvmsg(pair[1], &message, MSG_CMSG_CLOEXEC));
  memcpy(&passed, CMSG_DATA(CMSG_FIRSTHDR(&message)), sizeof passed);
  SHOW(fcntl(passed, F_GETFD));
  SHOW(write(passed, "through", 7) + read(ends[0], buffer, 99));
  pass(passed);
  SHOW(events(ends[0], 0));
  close(pair[1]);
  SHOW(events(ends[0], POLLIN));
  SHOW(events(pair[0], 0));
  SHOW(recv(pair[0], buffer, 1, 0));
  SHOW(recv(pair[0], buffer, 1, 0));
  SHOW(send(pair[0], "x", 1, MSG_NOSIGNAL));
  SHOW(send(pair[1] + 900, "x", 1, 0));
}

int main(void) {
  names();
  datagrams();
  rights();
}
