package io.aplomb.balancer.observability.log;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.LogForward;
import io.aplomb.balancer.state.Gauge;
import io.aplomb.balancer.transport.Admission;
import io.aplomb.balancer.transport.BindFailure;
import io.aplomb.balancer.transport.Listeners;
import io.aplomb.balancer.transport.TlsContexts;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * What {@code log-forward} sections take in. One for the process; addresses that stay keep their
 * sockets over a reload. For control threads.
 */
public final class LogIntake implements AutoCloseable {

    private final LogDispatcher logs;
    private final LongSupplier wallUs;
    private final LongAdder received = new LongAdder();
    private Map<EndpointSpec, DatagramInput> open = Map.of();

    /** Opened for a configuration that is not in force yet. */
    private Map<EndpointSpec, DatagramInput> opened = Map.of();

    /**
     * @param wallUs microseconds since 1970
     */
    public LogIntake(LogDispatcher logs, LongSupplier wallUs) {
        this.logs = logs;
        this.wallUs = wallUs;
    }

    /** Tells each address that is listened on with TCP, and who takes its connections. */
    public void streams(
            List<LogForward> sections, TlsContexts tls, BiConsumer<Bind, Admission> listen) {
        for (LogForward section : sections) {
            Gauge senders = new Gauge();
            for (Bind bind : section.binds()) {
                listen.accept(bind, new SyslogDoor(section, bind, tls, senders, receiver(section)));
            }
        }
    }

    private Consumer<String> receiver(LogForward section) {
        return message -> {
            received.increment();
            logs.forward(section.targets(), wallUs.getAsLong(), message);
        };
    }

    /** Lines since the start; any thread. */
    public long received() {
        return received.sum();
    }

    /**
     * Binds what a configuration listens on with UDP and is not open yet; {@link #use} or {@link
     * #giveUp} follows.
     *
     * @throws BindFailure for the first address that cannot be had; nothing stays open then
     */
    public synchronized void prepare(List<LogForward> sections) throws BindFailure {
        Map<EndpointSpec, DatagramInput> next = new HashMap<>();
        opened = next;
        for (LogForward section : sections) {
            for (Bind bind : section.datagramBinds()) {
                if (!open.containsKey(bind.endpoint()) && !next.containsKey(bind.endpoint())) {
                    try {
                        next.put(bind.endpoint(), new DatagramInput(bind.endpoint()));
                    } catch (IOException refused) {
                        giveUp();
                        throw Listeners.failure(bind, refused);
                    }
                }
            }
        }
    }

    /** Closes what {@link #prepare} opened. */
    public synchronized void giveUp() {
        opened.values().forEach(DatagramInput::close);
        opened = Map.of();
    }

    /** Takes the configuration up for which {@link #prepare} was called. */
    public synchronized void use(List<LogForward> sections) {
        Map<EndpointSpec, DatagramInput> next = new HashMap<>();
        for (LogForward section : sections) {
            for (Bind bind : section.datagramBinds()) {
                DatagramInput kept = open.get(bind.endpoint());
                DatagramInput input = kept == null ? opened.get(bind.endpoint()) : kept;
                if (input != null) {
                    input.giveTo(receiver(section));
                    next.put(bind.endpoint(), input);
                }
            }
        }
        opened.values().forEach(DatagramInput::begin);
        opened = Map.of();
        open.forEach(
                (endpoint, input) -> {
                    if (!next.containsKey(endpoint)) {
                        input.close();
                    }
                });
        open = next;
    }

    /** Takes nothing in any more. */
    @Override
    public synchronized void close() {
        giveUp();
        use(List.of());
    }
}
