package io.aplomb.balancer.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.event.EventSink;
import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Action.MembershipVerb;
import io.aplomb.balancer.engine.ProxyServer;
import io.aplomb.balancer.engine.ServerOptions;
import io.aplomb.balancer.haproxy.compile.HaproxyConfig;
import io.aplomb.balancer.haproxy.compile.LoadOptions;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.transport.Transport;
import io.aplomb.base.Check;
import io.aplomb.host.time.SystemClock;
import io.aplomb.testkit.Polling;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the console's server and backend actions on a running load balancer. */
class MembershipActionsTest {
    private ProxyServer server;

    @BeforeEach
    void start() throws Exception {
        ProxyConfig config =
                HaproxyConfig.load(
                                List.of(new ConfigSource("test.cfg", "defaults web\n mode http\n")),
                                Map.of(),
                                new DiskFiles(Path.of("/")),
                                LoadOptions.forHost("test"))
                        .config();
        server =
                ProxyServer.start(
                        Check.present(config, "configuration"),
                        new ServerOptions(1, Transport.best(), "test", EventSink.NONE),
                        SystemClock.INSTANCE);
        assertThat(done(MembershipVerb.ADD_BACKEND, "web")).isTrue();
    }

    @AfterEach
    void stop() {
        server.stop();
    }

    private boolean done(MembershipVerb verb, String... arguments) {
        return new MembershipActions(server)
                .act(new Action.Membership(Optional.empty(), "shop", verb, List.of(arguments)))
                .orElseThrow()
                .done();
    }

    @Test
    void act_backendLifecycle_distinguishesSuccessFromRefusal() throws Exception {
        assertThat(done(MembershipVerb.ADD_SERVER, "a", "127.0.0.1:1", "check", "inter", "20ms"))
                .isTrue();
        Polling.await(
                "its check has failed",
                () -> server.command("show stat").contains("L4CON"),
                () -> server.command("show stat"));
        assertThat(done(MembershipVerb.PUBLISH)).isTrue();
        assertThat(done(MembershipVerb.DELETE_SERVER, "a")).isFalse();
        server.command("disable server shop/a");
        assertThat(done(MembershipVerb.DELETE_SERVER, "a")).isTrue();
        assertThat(done(MembershipVerb.UNPUBLISH)).isTrue();
        assertThat(done(MembershipVerb.DELETE_BACKEND)).isTrue();
    }

    @Test
    void act_secondCommandInAnArgument_isNotRun() {
        assertThat(done(MembershipVerb.ADD_SERVER, "a", ";del", "backend", "shop")).isFalse();
        assertThat(server.command("show backend")).contains("shop");
    }
}
