package io.aplomb.balancer.observability.trace;

import java.util.List;
import java.util.Locale;

/**
 * The traceable components. Sources and events use the names of their closest HAProxy equivalents.
 */
public enum TraceSource {
    H2("HTTP/2 multiplexer", "rx_hdr", "h2s_end", "h2s_err"),
    FCGI("FastCGI multiplexer", "rsp_headers", "fstrm_end", "fstrm_err"),
    H1("HTTP/1 multiplexer", "rx_headers", "h1s_end", "h1s_err"),
    STREAM("Applicative stream", "sc_state", "strm_free", "strm_err"),
    CHECK("Health-check", "tcp_check_eval", "hchck_succ", "hchck_err"),
    PT("Passthrough multiplexer", "pt_conn_new", "pt_conn_end", "pt_conn_err");

    /** An event in the life of a stream or a check. */
    public enum Event {
        PROGRESS,
        END,
        ERROR
    }

    private final String description;
    private final List<String> eventNames;

    TraceSource(String description, String... eventNames) {
        this.description = description;
        this.eventNames = List.of(eventNames);
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String description() {
        return description;
    }

    /** Returns this source's name for an event. */
    public String label(Event event) {
        return eventNames.get(event.ordinal());
    }

    /** Returns this source's description of an event. */
    public String description(Event event) {
        return switch (event) {
            case PROGRESS -> this == CHECK ? "step done" : "server reached";
            case END -> "ended";
            case ERROR -> "failed";
        };
    }
}
