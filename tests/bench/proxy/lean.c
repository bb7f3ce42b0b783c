/* lean PORT ORIGIN_PORT CONNECTIONS SECONDS: the clients and origin of the scenario `small`, in one thread that only sends
 * and receives. wrk and nginx saturate their shared core at about the same rate as the proxies; this program makes the
 * proxy the bottleneck. Each client sends its next request as soon as it has a response. Prints requests, errors, then
 * p50, p99 and p99.9 in us. For small messages only: a message that does not arrive in one read counts as an error. */
#include <err.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

enum { MAX_DESCRIPTORS = 65536, MAX_EVENTS = 256, MESSAGE_BYTES = 1024, MAX_US = 1000000, DRAIN_MS = 1000 };

static const char request[] = "GET /small HTTP/1.1\r\nHost: bench\r\n\r\n";
static const char answer[] =
    "HTTP/1.1 200 OK\r\nServer: nginx/1.22.1\r\nDate: Thu, 01 Jan 2026 00:00:00 GMT\r\nContent-Type: text/plain\r\n"
    "Content-Length: 12\r\nConnection: keep-alive\r\nLast-Modified: Thu, 01 Jan 2026 00:00:00 GMT\r\n"
    "ETag: \"6955b900-c\"\r\nAccept-Ranges: bytes\r\n\r\nhello, world";
static const int on = 1;

static long asked_us[MAX_DESCRIPTORS]; /* 0 for the origin's connections */
static unsigned taking_us[MAX_US + 1];
static long answers, errors, clients;

static long now_us(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000000 + now.tv_nsec / 1000;
}

static struct sockaddr_in loopback(const char *port) {
  return (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(atoi(port)), .sin_addr = {htonl(INADDR_LOOPBACK)}};
}

static void watch(int epoll, int descriptor) {
  struct epoll_event event = {.events = EPOLLIN, .data.fd = descriptor};
  if (descriptor >= MAX_DESCRIPTORS || epoll_ctl(epoll, EPOLL_CTL_ADD, descriptor, &event)) err(1, "watch");
  setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  asked_us[descriptor] = 0;
}

static void ask(int client) {
  asked_us[client] = now_us();
  if (send(client, request, sizeof request - 1, MSG_NOSIGNAL) < 0) errors++;
}

static int ends_with(const char *message, ssize_t length, const char *end) {
  ssize_t count = strlen(end);
  return length >= count && !memcmp(message + length - count, end, count);
}

static void hear_as_origin(int from) {
  char message[MESSAGE_BYTES];
  ssize_t length = recv(from, message, sizeof message, 0);
  if (length <= 0) close(from);
  else if (!ends_with(message, length, "\r\n\r\n") || send(from, answer, sizeof answer - 1, MSG_NOSIGNAL) < 0) errors++;
}

static void hear_as_client(int from, long end_us) {
  char message[MESSAGE_BYTES];
  ssize_t length = recv(from, message, sizeof message, 0);
  long now = now_us(), took = now - asked_us[from];
  int good = ends_with(message, length, "hello, world") && !memcmp(message, "HTTP/1.1 200", 12);
  if (good) answers++, taking_us[took < MAX_US ? took : MAX_US]++;
  else errors++;
  if (good && now < end_us) ask(from);
  else clients--, close(from);
}

static int percentile_us(double share) {
  int us = 0;
  for (long seen = taking_us[0]; us < MAX_US && seen < share * answers; seen += taking_us[us]) us++;
  return us;
}

int main(int count, char **arguments) {
  if (count != 5) errx(1, "usage: lean PORT ORIGIN_PORT CONNECTIONS SECONDS");
  struct sockaddr_in proxy = loopback(arguments[1]), own = loopback(arguments[2]);
  int epoll = epoll_create1(0), listener = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (bind(listener, (struct sockaddr *)&own, sizeof own) || listen(listener, SOMAXCONN)) err(1, "listen");
  watch(epoll, listener);
  long end_us = now_us() + atol(arguments[4]) * 1000000;
  for (; clients < atol(arguments[3]); clients++) {
    int client = socket(AF_INET, SOCK_STREAM, 0);
    if (connect(client, (struct sockaddr *)&proxy, sizeof proxy)) err(1, "proxy");
    watch(epoll, client);
    ask(client);
  }
  struct epoll_event events[MAX_EVENTS];
  for (int ready; clients > 0 && (ready = epoll_wait(epoll, events, MAX_EVENTS, DRAIN_MS)) > 0;) {
    for (int i = 0; i < ready; i++) {
      int from = events[i].data.fd;
      if (from == listener) watch(epoll, accept(listener, NULL, NULL));
      else if (asked_us[from]) hear_as_client(from, end_us);
      else hear_as_origin(from);
    }
  }
  printf("%ld %ld %d %d %d\n", answers, errors + clients, percentile_us(0.5), percentile_us(0.99), percentile_us(0.999));
}
