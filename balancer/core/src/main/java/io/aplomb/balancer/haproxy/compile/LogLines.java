package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.value.Address;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.LogRing;
import io.aplomb.balancer.model.LogTarget;
import io.aplomb.balancer.model.LogTarget.Destination;
import io.aplomb.balancer.model.LogTarget.Format;
import io.aplomb.balancer.model.LogTarget.Sampling;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parser for {@code log ADDRESS [len N] [format F] [sample R:S] FACILITY [LEVEL [MINLEVEL]]}
 * (manual 3.1).
 */
final class LogLines {

    private static final int SYSLOG_PORT = 514;
    private static final int DEFAULT_LENGTH = 1_024;
    private static final int MIN_LENGTH = 80;
    private static final int MAX_LENGTH = 65_535;

    /** HAProxy's facility names in syslog order (RFC 5424 section 6.2.1). */
    private static final List<String> FACILITIES =
            List.of(
                    "kern", "user", "mail", "daemon", "auth", "syslog", "lpr", "news", "uucp",
                    "cron", "auth2", "ftp", "ntp", "audit", "alert", "cron2", "local0", "local1",
                    "local2", "local3", "local4", "local5", "local6", "local7");

    private static final List<String> LEVELS =
            List.of("emerg", "alert", "crit", "err", "warning", "notice", "info", "debug");

    private static final int DEBUG = 7;

    static final Map<String, Format> FORMATS =
            Map.of(
                    "local", Format.LOCAL,
                    "rfc3164", Format.RFC3164,
                    "rfc5424", Format.RFC5424,
                    "priority", Format.PRIORITY,
                    "short", Format.SHORT,
                    "timed", Format.TIMED,
                    "iso", Format.ISO,
                    "raw", Format.RAW);

    private final LoadContext load;

    LogLines(LoadContext load) {
        this.load = load;
    }

    /**
     * A parsed line, which can serve as a target for the process's own logs or for forwarded ones.
     */
    record Parsed(LogTarget target, boolean hasFormat) {
        LogTarget forwarding() {
            return hasFormat ? target : target.as(Format.AS_RECEIVED);
        }
    }

    /** Parses a log target, starting at its address. */
    LogTarget target(Line line) throws InvalidLineException {
        return read(line).target();
    }

    Parsed read(Line line) throws InvalidLineException {
        Destination destination = destination(line);
        int length = DEFAULT_LENGTH;
        @Nullable Format format = null;
        @Nullable Sampling sampling = null;
        for (boolean more = true; more; ) {
            if (line.takeIf("len")) {
                length = line.integer("a length", MIN_LENGTH, MAX_LENGTH);
            } else if (line.takeIf("format")) {
                format = FORMATS.get(line.oneOf("log format", FORMATS.keySet()));
            } else if (line.takeIf("sample")) {
                sampling = sampling(line, line.take("RANGES:SIZE"));
            } else {
                more = false;
            }
        }
        int facility = facility(line);
        int maxLevel = line.hasNext() ? level(line) : DEBUG;
        int minLevel = line.hasNext() ? level(line) : 0;
        line.end();
        LogTarget target =
                new LogTarget(
                        destination,
                        format == null ? defaultFormat() : format,
                        length,
                        facility,
                        maxLevel,
                        minLevel,
                        sampling);
        return new Parsed(target, format != null);
    }

    /**
     * Returns the default format, which omits the host name unless {@code log-send-hostname} is set
     * (manual 3.1).
     */
    private Format defaultFormat() {
        return load.global().logSendHostname == null ? Format.LOCAL : Format.RFC3164;
    }

    private Destination destination(Line line) throws InvalidLineException {
        ConfigToken token = line.take("an address, a socket path, stdout or stderr");
        if (token.is("stdout")) {
            return new Destination.Descriptor(1);
        }
        if (token.is("stderr")) {
            return new Destination.Descriptor(2);
        }
        if (token.text().startsWith("ring@")) {
            String name = token.text().substring("ring@".length());
            if (!name.equals(LogRing.BUILT_IN.name())) {
                load.shared().namedRings.put(token, name);
            }
            return new Destination.Ring(name);
        }
        return socket(line, token);
    }

    private Destination socket(Line line, ConfigToken token) throws InvalidLineException {
        Address address = Addresses.log(line, token);
        if (address.endpoint() instanceof EndpointSpec.Descriptor(int number)) {
            return new Destination.Descriptor(number);
        }
        EndpointSpec endpoint =
                address.ports() == Address.Ports.NONE
                        ? address.endpoint().withPort(SYSLOG_PORT)
                        : address.endpoint();
        return new Destination.Socket(
                ChrootPaths.logger(load, endpoint),
                address.transport() == Address.Transport.STREAM);
    }

    private static int facility(Line line) throws InvalidLineException {
        return FACILITIES.indexOf(line.oneOf("log facility", FACILITIES));
    }

    private static int level(Line line) throws InvalidLineException {
        return LEVELS.indexOf(line.oneOf("log level", LEVELS));
    }

    /** The level that suppresses a log line. */
    static final int SILENT = -1;

    /**
     * Returns the number of a {@code set-log-level} level, or a value below {@link #SILENT} for an
     * unknown name.
     */
    static int levelNumber(String token) {
        String lower = token.toLowerCase(Locale.ROOT);
        if (lower.equals("silent")) {
            return SILENT;
        }
        int number = LEVELS.indexOf(lower);
        return number < 0 ? SILENT - 1 : number;
    }

    private static Sampling sampling(Line line, ConfigToken token) throws InvalidLineException {
        int colon = token.text().lastIndexOf(':');
        if (colon <= 0) {
            throw line.error(token, "sampling must be RANGES:SIZE", "for example 1-2,5:10");
        }
        int size = positive(line, token, token.text().substring(colon + 1));
        List<Sampling.Range> ranges = new ArrayList<>();
        for (String part : token.text().substring(0, colon).split(",", -1)) {
            int dash = part.indexOf('-');
            int first = positive(line, token, dash < 0 ? part : part.substring(0, dash));
            int last = dash < 0 ? first : positive(line, token, part.substring(dash + 1));
            if (last < first || last > size) {
                throw line.error(token, "range '%s' does not fit in 1-%d".formatted(part, size));
            }
            ranges.add(new Sampling.Range(first, last));
        }
        return new Sampling(ranges, size);
    }

    private static int positive(Line line, ConfigToken token, String digits)
            throws InvalidLineException {
        int number = BoundedIntegers.integer(digits, 1, Integer.MAX_VALUE);
        if (number < 0) {
            throw line.error(token, "'%s' is not a positive number".formatted(digits));
        }
        return number;
    }

    /** Parses one target, or returns the global targets for {@code global}. */
    List<LogTarget> targets(Line line) throws InvalidLineException {
        return line.takeIf("global") ? load.global().logTargets : List.of(target(line));
    }
}
