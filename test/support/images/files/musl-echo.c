// `musl-echo serve` echoes on TCP port 7, one thread for each client. `musl-echo HOST TEXT` asks such a server.

#include <netdb.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static void *echo(void *argument) {
  int client = (int)(long)argument;
  char bytes[512];
  for (ssize_t count; (count = read(client, bytes, sizeof bytes)) > 0;) write(client, bytes, count);
  close(client);
  return NULL;
}

int main(int count, char **words) {
  struct addrinfo wanted = { .ai_flags = AI_PASSIVE, .ai_family = AF_INET, .ai_socktype = SOCK_STREAM }, *found;
  int failure = getaddrinfo(count > 2 ? words[1] : NULL, "7", &wanted, &found);
  if (failure) return fprintf(stderr, "%s\n", gai_strerror(failure)), 1;
  int own = socket(AF_INET, SOCK_STREAM, 0);
  if (count > 2) {
    char bytes[512];
    if (connect(own, found->ai_addr, found->ai_addrlen)) return perror("connect"), 1;
    write(own, words[2], strlen(words[2]));
    return printf("%.*s\n", (int)read(own, bytes, sizeof bytes), bytes) < 2;
  }
  if (bind(own, found->ai_addr, found->ai_addrlen) || listen(own, 8)) return perror("listen"), 1;
  for (pthread_t thread;; pthread_detach(thread)) pthread_create(&thread, NULL, echo, (void *)(long)accept(own, 0, 0));
}
