package io.aplomb.balancer.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.engine.RunningProxy;
import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.ListenOptions;
import io.aplomb.balancer.model.Proxy;
import io.netty.channel.Channel;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcceptorTest {

    @SuppressWarnings("NullAway.Init") // set by each test, for its transport
    private Loops loops;

    /** The loop time of each connection, which is constant within a round. */
    private final BlockingQueue<Long> rounds = new LinkedBlockingQueue<>();

    @AfterEach
    void stop() {
        loops.stop();
    }

    @ParameterizedTest
    @CsvSource({
        "EPOLL, '', 2",
        "EPOLL, tune.maxaccept 5, 4",
        "EPOLL, tune.maxaccept -1, 1",
        "NIO, '', 20"
    })
    void accept_twentyPending_takesTheAllowedNumberPerRound(
            Transport transport, String global, int roundCount) throws Exception {
        loops = Loops.start(transport, 1);
        Listener listener = listen(global);
        for (int i = 0; i < 20; i++) {
            try (Socket client = new Socket()) {
                client.connect(listener.localAddress());
            }
        }
        listener.startAccepting();
        List<Long> seen = new ArrayList<>();
        while (seen.size() < 20) {
            seen.add(rounds.take());
        }
        assertThat(seen.stream().distinct()).hasSize(roundCount);
    }

    private Listener listen(String global) throws BindFailure {
        String config = "global\n%s\nlisten f\nbind 127.0.0.1:1\n".formatted(global);
        Proxy proxy = RunningProxy.load(config).proxies().getFirst();
        Bind bind = Objects.requireNonNull(proxy.frontend()).binds().getFirst();
        Admission all =
                new Admission() {
                    @Override
                    public long tryEnter() {
                        return 0;
                    }

                    @Override
                    public void accepted(Listener listener, Channel connection, Loop loop) {
                        rounds.add(loop.nowNs());
                        connection.unsafe().closeForcibly();
                    }

                    @Override
                    public ListenOptions options() {
                        return bind.options();
                    }
                };
        return loops.listeners().open(bind, all, InheritedSockets.none());
    }
}
