package io.aplomb.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.host.logging.LogLine;
import io.aplomb.host.logging.RecentLines;
import java.io.IOException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;

class RatisLoggingTest {

    @Test
    void request_toAClosingServer_isNotLogged_unlikeOtherFailures() {
        String format = "{}: Failed appendEntries* {}";

        RaftServer.Division.LOG.error(format, "closing", 1, new ServerNotReadyException("CLOSING"));
        RaftServer.Division.LOG.error(format, "broken", 2, new IOException("disk"));

        assertThat(RecentLines.all())
                .extracting(LogLine::text)
                .anyMatch(line -> line.contains("broken: Failed appendEntries"))
                .noneMatch(line -> line.contains("closing: Failed appendEntries"));
    }
}
