// What the programs about sockets and events share. They use only loopback ports that they have bound themselves.

#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include "report.h"

#define NAME(address) (struct sockaddr *) &(address), sizeof(address)

static inline int set(int socket, int level, int name, int value) {
  return setsockopt(socket, level, name, &value, sizeof value);
}

static inline int get(int socket, int level, int name) {
  int value = 0;
  socklen_t size = sizeof value;
  return getsockopt(socket, level, name, &value, &size) < 0 ? -1 : value;
}

// Waits for one of `awaited`, and returns all events that then hold.
static inline int events(int descriptor, int awaited) {
  struct pollfd entry = { descriptor, awaited };
  if (awaited != 0) poll(&entry, 1, 10000);
  entry.events = POLLIN | POLLOUT | POLLRDHUP;
  poll(&entry, 1, 0);
  return entry.revents;
}

// Binds a socket to a free port of 127.0.0.1.
static inline struct sockaddr_in bound(int socket) {
  struct sockaddr_in address = { AF_INET, 0, { htonl(INADDR_LOOPBACK) } };
  socklen_t size = sizeof address;
  bind(socket, NAME(address));
  getsockname(socket, (struct sockaddr *) &address, &size);
  return address;
}
