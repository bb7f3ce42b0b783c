package io.aplomb.balancer.admin;

import io.aplomb.balancer.model.StatsSocket;
import io.aplomb.balancer.state.Gauge;
import io.aplomb.balancer.transport.Admission;
import io.aplomb.balancer.transport.Listener;
import io.aplomb.balancer.transport.Loop;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Admission control for one {@code stats socket}. Gives each connection a {@link CommandConnection}
 * with the configured access level. Called on event loops.
 */
public final class RuntimeSocket implements Admission {

    /** Retry interval at the connection limit; excess clients wait in the kernel's accept queue. */
    private static final long RETRY_INTERVAL_MS = 100;

    /** Connection limit of the master socket, as in HAProxy. */
    private static final int MAX_MASTER_CONNECTIONS = 10;

    /** Idle timeout of the master socket; HAProxy has none. */
    private static final long MASTER_TIMEOUT_MS = 24 * 3_600_000L;

    private final StatsSocket socket;
    private final Limits limits;
    private final Supplier<RuntimeCommands> commands;
    private final Function<RuntimeCommands, CommandInterpreter> interpreters;

    /**
     * Limits shared by all runtime sockets of the process.
     *
     * @param open number of open connections
     * @param maxOpen maximum number of connections ({@code stats maxconn})
     * @param timeoutMs idle timeout ({@code stats timeout})
     */
    public record Limits(Gauge open, int maxOpen, long timeoutMs) {}

    /**
     * Creates a runtime socket.
     *
     * @param commands evaluated for each new connection, not earlier
     */
    public RuntimeSocket(StatsSocket socket, Limits limits, Supplier<RuntimeCommands> commands) {
        this(socket, limits, commands, runtime -> runtime::run);
    }

    private RuntimeSocket(
            StatsSocket socket,
            Limits limits,
            Supplier<RuntimeCommands> commands,
            Function<RuntimeCommands, CommandInterpreter> interpreters) {
        this.socket = socket;
        this.limits = limits;
        this.commands = commands;
        this.interpreters = interpreters;
    }

    /** Creates the master socket ({@code -S}). */
    public static RuntimeSocket ofMaster(
            StatsSocket socket,
            Supplier<RuntimeCommands> commands,
            MasterControl control,
            String version) {
        return new RuntimeSocket(
                socket,
                new Limits(new Gauge(), MAX_MASTER_CONNECTIONS, MASTER_TIMEOUT_MS),
                commands,
                runtime -> new MasterInterpreter(runtime, control, version));
    }

    @Override
    public long tryEnter() {
        return limits.open().tryIncrement(limits.maxOpen()) ? 0 : RETRY_INTERVAL_MS;
    }

    @Override
    public void accepted(Listener listener, Channel connection, Loop loop) {
        RuntimeCommands runtime = commands.get();
        connection.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        connection
                .pipeline()
                .addLast(
                        new CommandConnection(
                                runtime,
                                interpreters.apply(runtime),
                                new CommandSession(socket, limits.timeoutMs()),
                                loop,
                                socket.bind().id(),
                                limits.open()::decrement));
        loop.adopt(connection);
    }
}
