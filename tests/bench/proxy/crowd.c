/* crowd PORT SECONDS: simulates visitors of a site at 127.0.0.1. Each requests /small once per second and leaves after five
 * responses on average. Prints requests, errors, and p50, p99 and p99.9 in microseconds.
 *
 * Unlike a saturating client, it keeps a fixed rate and measures latency from when a request was due, so a pause affects
 * every request due during it. Its connections live for seconds, which is the worst case for a garbage collector. During
 * the first seconds, visitors arrive at the rate at which they later leave; this ramp-up is excluded from the percentiles. */
#define _GNU_SOURCE
#include <err.h>
#include <errno.h>
#include <netinet/in.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

enum { VISITORS = 5000, ANSWERS_A_VISIT = 5, RAMP_S = ANSWERS_A_VISIT };
enum { MAX_EVENTS = 256, MESSAGE_BYTES = 1024, US_PER_S = 1000000 };

static struct visitor {
  int socket; /* 0 between two visits */
  bool waits, leaves;
  long number; /* of the request it waits for */
} visitors[VISITORS];

static struct sockaddr_in site = {.sin_family = AF_INET};
static int epoll;
static long began_us, asked, answered, errors, measured, *latencies_us;

static long now_us(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * US_PER_S + now.tv_nsec / 1000;
}

static long due_us(long number) { return began_us + number * US_PER_S / VISITORS; }

static void leave(struct visitor *visitor) {
  close(visitor->socket);
  *visitor = (struct visitor){0};
}

static void fail(struct visitor *visitor) {
  errors++;
  leave(visitor);
}

/* On loopback, connect completes immediately unless the listener's queue is full, which counts as an error here. */
static void arrive(struct visitor *visitor) {
  visitor->socket = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  if (connect(visitor->socket, (struct sockaddr *)&site, sizeof site) && errno != EINPROGRESS) err(1, "connect");
  struct epoll_event event = {.events = EPOLLIN, .data.ptr = visitor};
  if (epoll_ctl(epoll, EPOLL_CTL_ADD, visitor->socket, &event)) err(1, "watch");
}

static void ask(long number) {
  if (number % RAMP_S > number / VISITORS) return;
  asked++;
  struct visitor *visitor = &visitors[number % VISITORS];
  if (visitor->waits) fail(visitor);
  if (!visitor->socket) arrive(visitor);
  *visitor = (struct visitor){visitor->socket, .waits = true, .leaves = rand() % ANSWERS_A_VISIT == 0, .number = number};
  const char *request = visitor->leaves ? "GET /small HTTP/1.1\r\nHost: bench\r\nConnection: close\r\n\r\n"
                                        : "GET /small HTTP/1.1\r\nHost: bench\r\n\r\n";
  if (send(visitor->socket, request, strlen(request), MSG_NOSIGNAL) < 0) fail(visitor);
}

/* A response is small enough to arrive in one read. */
static void hear(struct visitor *visitor) {
  char answer[MESSAGE_BYTES];
  ssize_t length = read(visitor->socket, answer, sizeof answer);
  if (length <= 0 || !visitor->waits || !memmem(answer, length, "hello, world", 12)) return fail(visitor);
  answered++;
  if (visitor->number >= RAMP_S * VISITORS) latencies_us[measured++] = now_us() - due_us(visitor->number);
  visitor->waits = false;
  if (visitor->leaves) leave(visitor);
}

static int ascending(const void *one, const void *other) {
  return (*(const long *)one > *(const long *)other) - (*(const long *)one < *(const long *)other);
}

int main(int count, char **words) {
  if (count != 3) errx(1, "usage: crowd PORT SECONDS");
  site.sin_port = htons(atoi(words[1]));
  site.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  struct rlimit files;
  getrlimit(RLIMIT_NOFILE, &files);
  setrlimit(RLIMIT_NOFILE, &(struct rlimit){files.rlim_max, files.rlim_max});
  long turns = (RAMP_S + atol(words[2])) * VISITORS, turn = 0;
  if (!(latencies_us = calloc(turns, sizeof *latencies_us))) err(1, "latencies");
  epoll = epoll_create1(0);
  began_us = now_us();
  while ((turn < turns || answered + errors < asked) && now_us() < due_us(turns + VISITORS)) {
    while (turn < turns && due_us(turn) <= now_us()) ask(turn++);
    struct epoll_event events[MAX_EVENTS];
    int ready = epoll_wait(epoll, events, MAX_EVENTS, 1);
    for (int i = 0; i < ready; i++) hear(events[i].data.ptr);
  }
  qsort(latencies_us, measured, sizeof *latencies_us, ascending);
  printf("%ld %ld %ld %ld %ld\n", answered, asked - answered, latencies_us[measured / 2],
         latencies_us[measured * 99 / 100], latencies_us[measured * 999 / 1000]);
}
