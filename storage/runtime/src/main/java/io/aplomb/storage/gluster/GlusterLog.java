package io.aplomb.storage.gluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The log of a Gluster program on this machine. Gluster reports a failure of TLS only there, and
 * its commands then give another reason, or none. Thread-safe.
 */
public record GlusterLog(Path file) {
    private static final Path DIRECTORY = Path.of("/var/log/glusterfs");

    /** The log of the management daemon. */
    public static final GlusterLog GLUSTERD = new GlusterLog(DIRECTORY.resolve("glusterd.log"));

    /** Several hundred lines. */
    private static final int TAIL_BYTES = 128 << 10;

    /** Longer than a command of Gluster may take. */
    private static final Duration RECENT = Duration.ofSeconds(100);

    private static final String ERROR =
            "(?m)^\\[(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d)[^]]*] E .*?";

    /**
     * The errors of TLS, with the most precise first. Any peer that dies causes an unexpected end.
     */
    private static final List<Pattern> TLS_ERRORS =
            List.of(
                    Pattern.compile(ERROR + "(could not load (our cert|private key|CA list).*)"),
                    Pattern.compile(ERROR + "SSL routines:\\w*:(?!unexpected eof)(.+)"));

    /** Returns the log of the client that serves a mount point. */
    static GlusterLog ofMount(Path directory) {
        return new GlusterLog(
                DIRECTORY.resolve(directory.toString().substring(1).replace('/', '-') + ".log"));
    }

    /** Describes a recent failure of TLS; nothing if there is none, or the log is unreadable. */
    public Optional<String> tlsFailure(Instant now) {
        String tail;
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - TAIL_BYTES));
            tail = new String(in.readNBytes(TAIL_BYTES), StandardCharsets.UTF_8);
        } catch (IOException _) {
            return Optional.empty();
        }
        // Times in UTC and in this format have the order of their texts.
        String since = now.minus(RECENT).toString();
        for (Pattern each : TLS_ERRORS) {
            Matcher error = each.matcher(tail);
            while (error.find()) {
                if ((error.group(1) + 'T' + error.group(2)).compareTo(since) >= 0) {
                    return Optional.of(
                            "Gluster's TLS has failed: %s; see %s"
                                    .formatted(error.group(3).strip(), file));
                }
            }
        }
        return Optional.empty();
    }
}
