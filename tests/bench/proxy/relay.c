/* relay PORT ORIGIN_PORT: lower bound for the scenario `small`. Forwards bytes between two sockets on 127.0.0.1 without
 * parsing them, with a proxy's four system calls per request. Any further cost of a proxy is its own work; if the relay is
 * no faster, the load generator is the bottleneck. For small messages only: a blocked send stalls all connections. */
#include <err.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <unistd.h>

enum { MAX_DESCRIPTORS = 65536, MAX_EVENTS = 256, MESSAGE_BYTES = 1024 };

static const int on = 1;
static int peer_of[MAX_DESCRIPTORS];

static struct sockaddr_in loopback(const char *port) {
  return (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(atoi(port)), .sin_addr = {htonl(INADDR_LOOPBACK)}};
}

static void watch(int epoll, int descriptor, int peer) {
  struct epoll_event event = {.events = EPOLLIN, .data.fd = descriptor};
  if (descriptor >= MAX_DESCRIPTORS || epoll_ctl(epoll, EPOLL_CTL_ADD, descriptor, &event)) err(1, "watch");
  setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  peer_of[descriptor] = peer;
}

static void admit(int epoll, int listener, struct sockaddr_in origin) {
  int client = accept(listener, NULL, NULL), server = socket(AF_INET, SOCK_STREAM, 0);
  if (connect(server, (struct sockaddr *)&origin, sizeof origin)) err(1, "origin");
  watch(epoll, client, server);
  watch(epoll, server, client);
}

/* Performs all reads first and then all sends, as Aplomb does, so that a peer is woken once for many messages. */
static void serve_round(int epoll, int listener, struct sockaddr_in origin) {
  static char messages[MAX_EVENTS][MESSAGE_BYTES];
  ssize_t lengths[MAX_EVENTS];
  struct epoll_event events[MAX_EVENTS];
  int count = epoll_wait(epoll, events, MAX_EVENTS, -1);
  for (int i = 0; i < count; i++) {
    if (events[i].data.fd == listener) admit(epoll, listener, origin);
    else lengths[i] = recv(events[i].data.fd, messages[i], MESSAGE_BYTES, 0);
  }
  for (int i = 0; i < count; i++) {
    int from = events[i].data.fd;
    if (from != listener && (lengths[i] <= 0 || send(peer_of[from], messages[i], lengths[i], MSG_NOSIGNAL) < 0)) {
      close(from);
      close(peer_of[from]);
    }
  }
}

int main(int count, char **arguments) {
  if (count != 3) errx(1, "usage: relay PORT ORIGIN_PORT");
  struct sockaddr_in own = loopback(arguments[1]), origin = loopback(arguments[2]);
  int epoll = epoll_create1(0), listener = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (bind(listener, (struct sockaddr *)&own, sizeof own) || listen(listener, SOMAXCONN)) err(1, "listen");
  watch(epoll, listener, -1);
  for (;;) serve_round(epoll, listener, origin);
}
