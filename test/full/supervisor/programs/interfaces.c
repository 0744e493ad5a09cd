// What a program learns of its container's network. It runs only as a guest.
#include "sockets.h"
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/ip_icmp.h>

static void echo(int type) {
  struct sockaddr_in self = { AF_INET, 0, { htonl(INADDR_LOOPBACK) } };
  struct icmphdr request = { ICMP_ECHO, 0, (unsigned short) ~ICMP_ECHO };
  unsigned char reply[99];
  int pinger = socket(AF_INET, type, IPPROTO_ICMP), size;
  sendto(pinger, &request, sizeof request, 0, NAME(self));
  do {
    size = recv(pinger, reply, sizeof reply, 0);
    dprintf(1, "%d bytes of type %d\n", size, reply[size - 8]);
  } while (size > 0 && reply[size - 8] != ICMP_ECHOREPLY);
}

static void both_families(void) {
  struct sockaddr_in6 any = { AF_INET6 }, peer;
  socklen_t size = sizeof any;
  char text[INET6_ADDRSTRLEN];
  int listener = socket(AF_INET6, SOCK_STREAM, 0);
  listen(listener, 1);
  getsockname(listener, (struct sockaddr *) &any, &size);
  struct sockaddr_in self = { AF_INET, any.sin6_port, { htonl(INADDR_LOOPBACK) } };
  connect(socket(AF_INET, SOCK_STREAM, 0), NAME(self));
  accept(listener, (struct sockaddr *) &peer, &size);
  dprintf(1, "peer %s\n", inet_ntop(AF_INET6, &peer.sin6_addr, text, sizeof text));
}

int main(void) {
  struct ifaddrs *each;
  struct ifreq request = { .ifr_name = "eth0" };
  getifaddrs(&each);
  for (; each != NULL; each = each->ifa_next) {
    if (each->ifa_addr->sa_family != AF_INET) continue;
    dprintf(1, "%s %s", each->ifa_name, inet_ntoa(((struct sockaddr_in *) each->ifa_addr)->sin_addr));
    dprintf(1, " %s %x\n", inet_ntoa(((struct sockaddr_in *) each->ifa_netmask)->sin_addr), each->ifa_flags);
  }
  ioctl(socket(AF_INET, SOCK_DGRAM, 0), SIOCGIFMTU, &request);
  dprintf(1, "mtu %d, lo is %u\n", request.ifr_mtu, if_nametoindex("lo"));
  echo(SOCK_DGRAM);
  echo(SOCK_RAW);
  both_families();
}
