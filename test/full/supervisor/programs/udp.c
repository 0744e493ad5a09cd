// Datagrams: their boundaries, addresses and errors.
#include "sockets.h"
#include <linux/errqueue.h>

static char buffer[70000], control[256];
static struct iovec piece = { buffer, 3 };

static struct cmsghdr *receive(int socket, int flags) {
  struct msghdr message = { NULL, 0, &piece, 1, control, sizeof control };
  SHOW(recvmsg(socket, &message, flags) >= 0);
  SHOW(message.msg_flags & ~MSG_TRUNC);
  return CMSG_FIRSTHDR(&message);
}

static void refusals(struct sockaddr_in deaf) {
  int asker = socket(AF_INET, SOCK_DGRAM, 0);
  connect(asker, NAME(deaf));
  send(asker, "x", 1, 0);
  SHOW(events(asker, POLLIN));
  SHOW(recv(asker, buffer, 1, 0));
  SHOW(recv(asker, buffer, 1, MSG_DONTWAIT));
  set(asker, IPPROTO_IP, IP_RECVERR, 1);
  send(asker, "x", 1, 0);
  SHOW(recv(asker, buffer, 1, 0));
  SHOW(events(asker, 0));
  struct sock_extended_err *error = (void *) CMSG_DATA(receive(asker, MSG_ERRQUEUE));
  dprintf(1, "error %u origin %d type %d code %d\n", error->ee_errno, error->ee_origin, error->ee_type, error->ee_code);
  SHOW(events(asker, 0));
}

int main(void) {
  int one = socket(AF_INET, SOCK_DGRAM, 0), other = socket(AF_INET, SOCK_DGRAM, 0), unread;
  struct sockaddr_in first = bound(one), second = bound(other), sender;
  struct sockaddr none = { AF_UNSPEC };
  socklen_t size = sizeof sender;
  SHOW(send(one, "x", 1, 0));
  SHOW(sendto(one, buffer, sizeof buffer, 0, NAME(second)));
  SHOW(sendto(one, "hello", 5, 0, NAME(second)));
  SHOW(sendto(one, "", 0, 0, NAME(second)));
  SHOW(recv(other, buffer, 2, MSG_PEEK | MSG_TRUNC));
  SHOW(ioctl(other, FIONREAD, &unread) + unread);
  SHOW(recvfrom(other, buffer, 2, 0, (struct sockaddr *) &sender, &size));
  SHOW(sender.sin_port == first.sin_port);
  SHOW(recv(other, buffer, 2, 0));
  SHOW(sendto(one, "he", 2, MSG_MORE, NAME(second)));
  SHOW(recv(other, buffer, 9, MSG_DONTWAIT));
  SHOW(sendto(one, "llo", 3, 0, NAME(second)));
  SHOW(recv(other, buffer, 9, 0));

  set(other, IPPROTO_IP, IP_PKTINFO, 1);
  connect(one, NAME(second));
  struct mmsghdr batch[3] = { { { NULL, 0, &piece, 1 } }, { { NULL, 0, &piece, 1 } }, { { NULL, 0, &piece, 1 } } };
  SHOW(sendmmsg(one, batch, 3, 0));
  struct in_pktinfo *arrival = (void *) CMSG_DATA(receive(other, 0));
  dprintf(1, "to %s by link %d\n", inet_ntoa(arrival->ipi_addr), arrival->ipi_ifindex);
  SHOW(recvmmsg(other, batch, 2, 0, NULL));
  SHOW(batch[1].msg_len);

  // A connected socket keeps its port and refuses all other senders.
  refusals(first);
  SHOW(connect(one, NAME(none)));
  SHOW(getpeername(one, (struct sockaddr *) &sender, &size));
  SHOW(listen(one, 1));
}
