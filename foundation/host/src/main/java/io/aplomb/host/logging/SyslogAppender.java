package io.aplomb.host.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.aplomb.linux.RawSocket;
import io.aplomb.linux.SocketAddresses;
import io.aplomb.linux.SystemCallException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Appender for the local syslog, in the format of syslog(3) (RFC 3164, section 4.1, without the
 * host): {@code <30>Nov 21 14:03:05 aplomb-vrrp[42]: VI_1: BACKUP -> MASTER}.
 *
 * <p>It never blocks, because the threads that log also send VRRP adverts. Lines that syslog does
 * not accept, because its queue is full or it is not running, are dropped and counted; the count is
 * logged before the next successful line. The socket is unconnected, so a restarted syslog receives
 * the next line.
 */
final class SyslogAppender extends AppenderBase<ILoggingEvent> {

    /** Longer lines are truncated; syslog daemons accept at least 8 KiB. */
    private static final int LONGEST_BYTES = 8_000;

    private static final int WARNING = 4;

    private final int facility;
    private final String tag;
    private final long pid;
    private final byte[] address;
    private final DateTimeFormatter time;
    private @Nullable RawSocket socket;
    private long lost;

    SyslogAppender(Syslog target, long pid, ZoneId zone) {
        this.facility = target.facility();
        this.tag = target.tag();
        this.pid = pid;
        this.address = SocketAddresses.unix(target.socket());
        this.time = DateTimeFormatter.ofPattern("MMM ppd HH:mm:ss", Locale.ENGLISH).withZone(zone);
    }

    @Override
    protected void append(ILoggingEvent event) {
        int severity = severity(event.getLevel());
        String text = event.getFormattedMessage();
        if (event.getThrowableProxy() != null) {
            text += "\n" + ThrowableProxyUtil.asString(event.getThrowableProxy());
        }
        text.lines()
                .filter(line -> !line.isBlank())
                .forEach(line -> log(event.getInstant(), severity, line));
    }

    private void log(Instant when, int severity, String text) {
        if (lost > 0 && send(when, WARNING, lost + " log lines were lost")) {
            lost = 0;
        }
        if (lost > 0 || !send(when, severity, text)) {
            lost++;
        }
    }

    private boolean send(Instant when, int severity, String text) {
        String line =
                "<%d>%s %s[%d]: %s"
                        .formatted(facility * 8 + severity, time.format(when), tag, pid, text);
        byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
        try {
            opened().send(Arrays.copyOf(bytes, Math.min(bytes.length, LONGEST_BYTES)), address);
            return true;
        } catch (SystemCallException refused) {
            return false;
        }
    }

    private RawSocket opened() throws SystemCallException {
        RawSocket open = socket;
        if (open == null) {
            open = RawSocket.open(SocketAddresses.AF_UNIX, RawSocket.SOCK_DGRAM, 0);
            socket = open;
        }
        return open;
    }

    private static int severity(Level level) {
        return switch (level.toInt()) {
            case Level.ERROR_INT -> 3;
            case Level.WARN_INT -> WARNING;
            case Level.INFO_INT -> 6;
            default -> 7;
        };
    }

    @Override
    public void stop() {
        super.stop();
        if (socket != null) {
            socket.close();
            socket = null;
        }
    }
}
