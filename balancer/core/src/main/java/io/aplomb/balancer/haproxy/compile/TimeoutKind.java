package io.aplomb.balancer.haproxy.compile;

/** Kind of {@code timeout} in a proxy section (manual 4.2 "timeout ..."). */
enum TimeoutKind {
    CLIENT("client"),
    CONNECT("connect"),
    SERVER("server"),
    HTTP_REQUEST("http-request"),
    HTTP_KEEP_ALIVE("http-keep-alive"),
    QUEUE("queue"),
    CHECK("check"),
    TUNNEL("tunnel"),
    CLIENT_FIN("client-fin"),
    SERVER_FIN("server-fin"),
    TARPIT("tarpit");

    private final String keyword;

    TimeoutKind(String keyword) {
        this.keyword = keyword;
    }

    String keyword() {
        return keyword;
    }
}
