package io.aplomb.platform.node;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.notify.SyslogSender;
import io.aplomb.platform.model.LogServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sender of this machine's logs to a syslog server. It reads them from the disk, so no program
 * waits for the server. A file has the time up to which the server has them all. Not thread-safe.
 */
final class LogForwarder {
    private static final Logger LOG = LoggerFactory.getLogger(LogForwarder.class);

    /** A balancer has written a line within this time after its request. */
    static final long DELAY_US = TimeUnit.SECONDS.toMicros(2);

    /** A failure repeats one period, so this bounds the duplicates. */
    private static final long MAX_PERIOD_US = TimeUnit.MINUTES.toMicros(30);

    private static final Pattern BACKEND_END = Pattern.compile("[./ ]");

    private final Path position;
    private final Source source;
    private final String machine;
    private @Nullable LogServer connected;
    private @Nullable SyslogSender sender;
    private long sentUs;

    /** The logs. The source of a line is {@link LogQuery#ACCESS} or {@code APPLICATION.SOURCE}. */
    interface Source {
        void read(Window window, LogArchive.Sink sink) throws IOException;
    }

    LogForwarder(Path position, Source source, String machine) {
        this.position = position;
        this.source = source;
        this.machine = machine;
    }

    /** Sends the lines that the server lacks. The first server gets none from before its time. */
    void send(LogServer server, long nowUs) throws IOException {
        long endUs = nowUs - DELAY_US;
        if (sentUs == 0) {
            sentUs = stored().orElse(endUs);
            store();
        }
        sentUs =
                Math.clamp(
                        sentUs,
                        Math.max(1, endUs - TimeUnit.MICROSECONDS.convert(LogArchive.KEPT)),
                        endUs);
        // After a failure, the authorities are read again.
        SyslogSender current =
                sender != null && server.equals(connected)
                        ? sender
                        : new SyslogSender(server.host(), server.port(), server.caFile());
        sender = null;
        try (current) {
            while (sentUs < endUs) {
                Window window = new Window(sentUs, Math.min(endUs, sentUs + MAX_PERIOD_US));
                source.read(window, line -> current.add(message(line)));
                boolean hadLines = current.finish();
                sentUs = window.untilUs();
                if (hadLines) {
                    store();
                }
            }
        }
        sender = current;
        connected = server;
    }

    /** Forgets what has been sent. */
    void reset() throws IOException {
        sentUs = 0;
        Files.deleteIfExists(position);
    }

    private SyslogSender.Message message(LogLine line) {
        boolean isRequest = line.source().equals(LogQuery.ACCESS);
        String[] names = BACKEND_END.split(isRequest ? line.text() : line.source(), 2);
        return new SyslogSender.Message(
                Instant.EPOCH.plus(line.timeUs(), ChronoUnit.MICROS),
                machine,
                names[0],
                isRequest || names.length < 2 ? line.source() : names[1],
                line.printable());
    }

    private Optional<Long> stored() throws IOException {
        return Optional.of(
                        Files.exists(position)
                                ? Files.readString(position, StandardCharsets.ISO_8859_1)
                                : "")
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::valueOf);
    }

    /** A full disk does not stop the sending. A restart then repeats some lines. */
    private void store() {
        try {
            AtomicFile.write(
                    position,
                    Long.toString(sentUs).getBytes(StandardCharsets.ISO_8859_1),
                    AtomicFile.Mode.PRIVATE);
        } catch (IOException full) {
            LOG.debug("cannot write {}: {}", position, full.getMessage());
        }
    }
}
