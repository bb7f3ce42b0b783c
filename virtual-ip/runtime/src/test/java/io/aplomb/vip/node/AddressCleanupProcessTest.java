package io.aplomb.vip.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.net.HostAddress;
import io.aplomb.lab.fixture.NetworkThread;
import io.aplomb.linux.netlink.AddressOptions;
import io.aplomb.linux.netlink.Network;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests of address cleanup after a clean exit, a crash and a killed predecessor. */
@Timeout(90)
@SystemTest
class AddressCleanupProcessTest {
    private static final HostAddress KEPT = host("192.0.2.50/24");

    /**
     * In another subnet, because Linux removes the secondary addresses along with a primary one.
     */
    private static final HostAddress RELEASED = host("198.51.100.51/24");

    @BeforeEach
    void requirePrivileges() {
        RequiredPrivileges.root();
        var _ = RequiredTool.path("ip");
    }

    @Test
    void ownerDies_heldAddressesAreRemoved() throws Exception {
        try (NetworkThread machine = new NetworkThread()) {
            machine.ip("link add left type veth peer name right");
            machine.ip("link set left up");
            AddressCleanupProcess cleanup =
                    machine.run(
                            () -> {
                                AddressCleanupProcess started = AddressCleanupProcess.start();
                                started.register(KEPT, null, "left");
                                started.register(RELEASED, null, "left");
                                started.unregister(RELEASED, null, "left");
                                return started;
                            });
            machine.ip("addr add " + KEPT + " dev left");
            machine.ip("addr add " + RELEASED + " dev left");
            cleanup.closePipe();
            String addresses;
            do {
                addresses = machine.ip("addr show dev left");
            } while (addresses.contains("192.0.2.50"));
            assertThat(addresses).contains("198.51.100.51");
        }
    }

    @Test
    void ownerExitsCleanly_nothingIsRemoved() throws Exception {
        try (NetworkThread machine = new NetworkThread()) {
            machine.ip("link add left type veth peer name right");
            AddressCleanupProcess cleanup = machine.run(AddressCleanupProcess::start);
            cleanup.register(KEPT, null, "left");
            machine.ip("addr add " + KEPT + " dev left");
            cleanup.close();
            assertThat(ProcessHandle.of(cleanup.pid()).map(ProcessHandle::onExit))
                    .satisfies(
                            exit -> exit.ifPresent(java.util.concurrent.CompletableFuture::join));
            assertThat(machine.ip("addr show dev left")).contains("192.0.2.50");
        }
    }

    @Test
    void start_removesWhatAKilledPredecessorLeft_andNothingElse() throws Exception {
        try (NetworkThread machine = new NetworkThread()) {
            machine.ip("link add left type veth peer name right");
            machine.ip("link set left up");
            machine.ip("addr add " + RELEASED + " dev left");
            machine.run(
                    () -> {
                        try (Network network = Network.open()) {
                            int link = network.link("left").orElseThrow().index();
                            new HeldAddresses(network, AddressCleanupProcess.start())
                                    .add(link, "left", KEPT, AddressOptions.GLOBAL, 0);
                            assertThat(
                                            new HeldAddresses(
                                                            network, AddressCleanupProcess.start())
                                                    .removeLeftovers())
                                    .hasSize(1);
                        }
                        return true;
                    });
            assertThat(machine.ip("addr show dev left"))
                    .contains("198.51.100.51")
                    .doesNotContain("192.0.2.50");
        }
    }

    private static HostAddress host(String text) {
        return Objects.requireNonNull(HostAddress.parse(text));
    }
}
