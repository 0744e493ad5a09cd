// Connections: how they begin, carry bytes and end.
#include "sockets.h"

static char buffer[1 << 20];
static int listener, client, server;
static struct sockaddr_in address;

static void connection(void) {
  close(client);
  close(server);
  client = socket(AF_INET, SOCK_STREAM, 0);
  connect(client, NAME(address));
  server = accept(listener, NULL, NULL);
}

static void opening(void) {
  listener = socket(AF_INET, SOCK_STREAM, 0);
  SHOW(events(listener, 0));
  SHOW(recv(listener, buffer, 1, 0));
  SHOW(send(listener, "x", 1, MSG_NOSIGNAL));
  address = bound(listener);
  SHOW(bind(listener, NAME(address)));
  SHOW(accept(listener, NULL, NULL));
  client = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  SHOW(connect(client, NAME(address)));
  SHOW(events(client, POLLOUT));
  SHOW(get(client, SOL_SOCKET, SO_ERROR));
  SHOW(get(client, SOL_SOCKET, SO_ERROR));
  close(client);
  set(listener, IPPROTO_TCP, TCP_NODELAY, 1);
  SHOW(listen(listener, 5));
  SHOW(get(listener, SOL_SOCKET, SO_ACCEPTCONN));
  client = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  SHOW(connect(client, NAME(address)));
  SHOW(events(client, POLLOUT));
  SHOW(connect(client, NAME(address)));
  SHOW(connect(client, NAME(address)));
  server = accept4(listener, NULL, NULL, SOCK_CLOEXEC);
  SHOW(fcntl(server, F_GETFD));
  SHOW(get(server, IPPROTO_TCP, TCP_NODELAY));
  SHOW(get(server, IPPROTO_TCP, TCP_INFO) & 255);
}

static void transfer(void) {
  int unread;
  struct timeval patience = { 0, 20000 };
  connection();
  send(client, "hello", 5, 0);
  SHOW(recv(server, buffer, 3, MSG_PEEK));
  SHOW(ioctl(server, FIONREAD, &unread) + unread);
  SHOW(recv(server, buffer, 99, 0));
  SHOW(recv(server, buffer, 99, MSG_DONTWAIT));
  if (fork() == 0) _exit(send(client, buffer, sizeof buffer, 0) != sizeof buffer);
  SHOW(recv(server, buffer, sizeof buffer, MSG_WAITALL));
  wait(NULL);
  setsockopt(server, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
  SHOW(recv(server, buffer, 1, 0));
  SHOW(read(server, buffer, 1));
}

static void ending(void) {
  struct linger abrupt = { 1, 0 };
  connection();
  send(client, "last", 4, 0);
  shutdown(client, SHUT_WR);
  SHOW(events(server, POLLRDHUP));
  SHOW(recv(server, buffer, 99, MSG_WAITALL));
  SHOW(recv(server, buffer, 99, 0));
  SHOW(send(client, "x", 1, MSG_NOSIGNAL));
  shutdown(server, SHUT_WR);
  SHOW(events(client, POLLRDHUP));
  connection();
  setsockopt(client, SOL_SOCKET, SO_LINGER, &abrupt, sizeof abrupt);
  close(client);
  SHOW(events(server, POLLIN));
  SHOW(recv(server, buffer, 1, 0));
  SHOW(recv(server, buffer, 1, 0));
  if (fork() == 0) _exit(send(server, "x", 1, 0));
  int status;
  wait(&status);
  SHOW(WTERMSIG(status));
  connection();
  close(client);
  SHOW(events(server, POLLIN));
  SHOW(send(server, "x", 1, 0));
  SHOW(events(server, POLLERR));
  SHOW(recv(server, buffer, 1, 0));
  SHOW(send(server, "x", 1, MSG_NOSIGNAL));
}

static int rebound(int option) {
  int again = socket(AF_INET, SOCK_STREAM, 0);
  if (option != 0) set(again, SOL_SOCKET, option, 1);
  return bind(again, NAME(address)) < 0 ? -1 : listen(again, 1);
}

static void reuse(void) {
  client = -1;
  for (int round = 0; round < 2; round++) {
    int option = round == 0 ? SO_REUSEADDR : SO_REUSEPORT;
    listener = socket(AF_INET, SOCK_STREAM, 0);
    set(listener, SOL_SOCKET, option, 1);
    address = bound(listener);
    listen(listener, 1);
    connection();
    SHOW(rebound(option));
    close(listener);
    SHOW(rebound(0));
    SHOW(rebound(option));
  }
}

static void options(void) {
  SHOW(set(client, SOL_SOCKET, SO_RCVBUF, 10000) + get(client, SOL_SOCKET, SO_RCVBUF));
  SHOW(set(client, IPPROTO_TCP, TCP_KEEPIDLE, 7) + get(client, IPPROTO_TCP, TCP_KEEPIDLE));
  SHOW(set(client, IPPROTO_TCP, TCP_KEEPCNT, 0));
  SHOW(set(client, IPPROTO_TCP, TCP_USER_TIMEOUT, 1500) + get(client, IPPROTO_TCP, TCP_USER_TIMEOUT));
  SHOW(get(client, SOL_SOCKET, SO_TYPE) * 100 + get(client, SOL_SOCKET, SO_PROTOCOL));
  SHOW(get(client, SOL_SOCKET, SO_INCOMING_NAPI_ID));
  SHOW(set(client, SOL_SOCKET, SO_TYPE, 1));
  SHOW(set(client, IPPROTO_IPV6, IPV6_V6ONLY, 1));
  SHOW(setsockopt(client, SOL_SOCKET, SO_KEEPALIVE, "x", 1));
  SHOW(listen(STDOUT_FILENO + 900, 1));
  SHOW(socket(AF_INET, SOCK_STREAM, IPPROTO_UDP));
}

int main(void) {
  opening();
  transfer();
  ending();
  reuse();
  options();
}
