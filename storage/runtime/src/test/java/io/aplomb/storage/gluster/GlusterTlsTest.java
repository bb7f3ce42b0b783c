package io.aplomb.storage.gluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lines of the logs are from GlusterFS 11.1. */
class GlusterTlsTest {
    private static final String PEER_DIED =
            "[2026-12-31 11:01:21.741190 +0000] E [socket.c:222:ssl_dump_error_stack] 0-socket.management:   error:0A000126:SSL routines::unexpected eof while reading\n";
    private static final String REFUSED =
            "[2026-12-31 11:01:21.793565 +0000] E [socket.c:222:ssl_dump_error_stack] 0-management:   error:0A000410:SSL routines::ssl/tls alert handshake failure\n";
    private static final String NO_CERTIFICATE =
            "[2026-12-31 11:01:22.896554 +0000] E [socket.c:4233:ssl_setup_connection_params] 0-socket.management: could not load our cert at /etc/ssl/glusterfs.pem\n";

    @TempDir Path directory;

    private Optional<String> failure(String log, String time) throws IOException {
        return new GlusterLog(Files.writeString(directory.resolve("glusterd.log"), log))
                .tlsFailure(Instant.parse("2026-12-31T" + time + "Z"));
    }

    @Test
    void log_withRecentErrorsOfTls_givesTheMostPrecise() throws IOException {
        assertThat(failure(PEER_DIED + REFUSED + NO_CERTIFICATE, "11:01:30").orElseThrow())
                .startsWith(
                        "Gluster's TLS has failed: could not load our cert at /etc/ssl/glusterfs.pem;");
        assertThat(failure(PEER_DIED + REFUSED, "11:01:30").orElseThrow())
                .contains(": ssl/tls alert handshake failure;");
    }

    @Test
    void log_withOldErrorsOrADeadPeer_showsNoFailure() throws IOException {
        assertThat(failure(REFUSED + NO_CERTIFICATE, "11:10:00")).isEmpty();
        assertThat(failure(PEER_DIED, "11:01:30")).isEmpty();
    }

    @Test
    void directory_isTheOneThatTheLibraryNames() throws IOException {
        Path library = directory.resolve("socket.so");
        assertThat(GlusterTls.builtInDirectory(library)).isEmpty();

        Files.writeString(
                library, "\u00ff\0/usr/lib/ssl\0/etc/ssl/glusterfs.pem\0/etc/ssl/glusterfs.key\0");
        assertThat(GlusterTls.builtInDirectory(library)).contains(Path.of("/etc/ssl"));
    }
}
