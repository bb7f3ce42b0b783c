package io.aplomb.daemon.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.databases.failover.Change;
import io.aplomb.host.rpc.AdminServer;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operations;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SwitchoversTest {
    @TempDir private Path directory;

    private Switchovers switchovers;
    private AdminServer server;

    private record Move(String set, Change.Switchover switchover) {}

    @BeforeEach
    void start() throws IOException {
        Operations admin =
                new Operations()
                        .onInteractive(
                                Operation.of("db-admin.switch-over", Move.class),
                                (move, caller) -> {
                                    if (!move.switchover().target().equals("n2")) {
                                        throw new IOException("Error: no such replica");
                                    }
                                    caller.err()
                                            .println(
                                                    caller.request().environment("USER", "")
                                                            + " moves "
                                                            + move.set());
                                    return Operation.EMPTY;
                                });
        switchovers = new Switchovers(directory.resolve("socket"));
        server = AdminServer.open(switchovers.socket(), admin);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void request_returnsTheProgressOrTheReason() throws IOException {
        Operations node = new Operations().on(Switchovers.OPERATION, switchovers::handle);

        assertThat(Switchovers.request(node.local(), "n1", "shop", "n2", "anna"))
                .isEqualTo(new ActionOutcome(true, "anna moves shop\nn2 is the primary of shop"));
        assertThat(Switchovers.request(node.local(), "n1", "shop", "n9", "anna"))
                .isEqualTo(new ActionOutcome(false, "no such replica"));
    }
}
