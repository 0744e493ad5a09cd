// Serves a page of notes, and adds one for a client that has the token. It is a single process: BusyBox's httpd forks
// for each request, which would take much of a drill's CPU time.

#include <fcntl.h>
#include <netinet/in.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define FORM "<form method=\"post\" action=\"/add\"><input name=\"title\"></form>\n"
#define LENGTH "\r\ncontent-length:"

static char request[8192], page[65536];

// Fills `request`. Returns its body, or NULL if the client has not sent all of it.
static const char *receive(int client) {
  for (size_t size = 0;;) {
    ssize_t count = read(client, request + size, sizeof request - size - 1);
    if (count <= 0) return NULL;
    size += count;
    request[size] = 0;
    const char *gap = strstr(request, "\r\n\r\n"), *length = strcasestr(request, LENGTH);
    if (gap && (!length || strlen(gap + 4) >= strtoul(length + strlen(LENGTH), NULL, 10))) return gap + 4;
  }
}

static void reply(int client, const char *status, const char *text) {
  dprintf(client, "HTTP/1.1 %s\r\nContent-Type: text/html\r\nContent-Length: %zu\r\nConnection: close\r\n\r\n%s",
          status, strlen(text), text);
}

static void answer(int client, int file, const char *body) {
  if (strstr(request, "GET / ") == request) reply(client, "200 OK", page);
  else if (strstr(request, "POST /add ") != request) reply(client, "404 Not Found", "");
  else if (!strcasestr(request, "\r\nx-token: open-sesame-1234\r\n")) reply(client, "403 Forbidden", "");
  else {
    size_t size = strlen(page);
    snprintf(page + size, sizeof page - size, "<p>%s</p>\n", body);
    dprintf(file, "%s", page + size);
    sync();
    reply(client, "200 OK", "Saved");
  }
}

int main(void) {
  signal(SIGPIPE, SIG_IGN);
  int file = open("/data/notes", O_RDWR | O_CREAT | O_APPEND, 0644);
  if (read(file, stpcpy(page, FORM), sizeof page - sizeof FORM) < 0) return 1;
  int server = socket(AF_INET, SOCK_STREAM, 0);
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(80)};
  if (bind(server, (struct sockaddr *)&address, sizeof address) || listen(server, 64)) return 1;
  for (;;) {
    int client = accept(server, NULL, NULL);
    const char *body = receive(client);
    if (body) answer(client, file, body);
    close(client);
  }
}
