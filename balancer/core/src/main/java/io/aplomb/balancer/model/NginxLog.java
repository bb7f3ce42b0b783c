package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.log.LogFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The logs of one block of an nginx configuration.
 *
 * @param responseFields the fields that rules for responses read from variables
 */
public record NginxLog(List<Access> access, List<Errors> errors, Set<Field> responseFields) {
    /** The names of the severities, by syslog number. */
    public static final List<String> LEVELS =
            List.of("emerg", "alert", "crit", "error", "warn", "notice", "info", "debug");

    public static final int EMERGENCY = 0;
    public static final int CRITICAL = 2;
    public static final int ERROR = 3;

    public NginxLog {
        access = List.copyOf(access);
        errors = List.copyOf(errors);
        responseFields = Set.copyOf(responseFields);
    }

    Stream<Target> targets() {
        return Stream.concat(
                access.stream().map(Access::target), errors.stream().map(Errors::target));
    }

    /** Destination of log lines. */
    public sealed interface Target {
        /** A file, to which lines are appended. */
        record File(String path) implements Target {}

        /** Standard output (1) or standard error (2). */
        record Descriptor(int number) implements Target {}

        /**
         * A syslog server.
         *
         * @param severity the severity of access log lines
         */
        record Syslog(LogTarget server, String tag, int severity, boolean sendsHostName)
                implements Target {}
    }

    /**
     * An {@code access_log} line.
     *
     * @param condition {@code if=}; empty to log every request
     * @param bufferBytes {@code buffer=}, or 0 to write at once
     * @param flushMs {@code flush=}, or 0 for no limit
     */
    public record Access(
            Target target,
            List<Part> format,
            Escape escape,
            List<Part> condition,
            int bufferBytes,
            long flushMs) {
        public Access {
            format = List.copyOf(format);
            condition = List.copyOf(condition);
        }
    }

    /**
     * An {@code error_log} line.
     *
     * @param level the least severe level that is written
     */
    public record Errors(Target target, int level) {}

    /** The {@code escape=} parameter of {@code log_format}. */
    public enum Escape {
        DEFAULT,
        JSON,
        NONE
    }

    /** Part of a log format. */
    public sealed interface Part {
        /** Constant text. */
        record Text(String text) implements Part {}

        /**
         * A variable that the expression language provides.
         *
         * @param emptyIsAbsent whether an empty value is logged as a missing one
         */
        record Sample(LogFormat value, boolean emptyIsAbsent) implements Part {}
    }

    /** The variables that the runtime computes, each named as in nginx. */
    public enum Field implements Part {
        REMOTE_ADDR,
        REMOTE_PORT,
        TIME_LOCAL,
        TIME_ISO8601,
        MSEC,
        REQUEST,
        STATUS,
        BODY_BYTES_SENT,
        BYTES_SENT,
        BYTES_RECEIVED,
        REQUEST_LENGTH,
        REQUEST_TIME,
        REQUEST_COMPLETION,
        SESSION_TIME,
        CONNECTION,
        CONNECTION_REQUESTS,
        PIPE,
        PROTOCOL,
        GZIP_RATIO,
        LIMIT_REQ_STATUS,
        PROXY_HOST,
        UPSTREAM_ADDR,
        UPSTREAM_STATUS,
        UPSTREAM_CONNECT_TIME,
        UPSTREAM_HEADER_TIME,
        UPSTREAM_RESPONSE_TIME,
        UPSTREAM_RESPONSE_LENGTH,
        UPSTREAM_BYTES_SENT,
        UPSTREAM_BYTES_RECEIVED;

        /** Returns the field for the name of an nginx variable. */
        public static Optional<Field> named(String variable) {
            return Stream.of(values())
                    .filter(each -> each.name().equalsIgnoreCase(variable))
                    .findFirst();
        }

        /** Returns the variable from which rules for responses read the field. */
        public String variable() {
            return "txn.late_" + name().toLowerCase(Locale.ROOT);
        }
    }
}
