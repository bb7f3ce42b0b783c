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

/** Admission control for one {@code stats socket}. Gives each connection a {@link CommandConversation} with the configured access level. Called on event loops. */
public final class RuntimeSocket implements Admission {

    /** Retry interval at the connection limit; excess clients wait in the kernel's accept queue. */
    private static final long ASK_AGAIN_MS = 100;

    /** Connection limit of the master socket, as in HAProxy. */
    private static final int MASTER_CALLERS = 10;

    /** Idle timeout of the master socket; HAProxy has none. */
    private static final long MASTER_TIMEOUT_MS = 24 * 3_600_000L;

    private final StatsSocket socket;
    private final Limits limits;
    private final Supplier<RuntimeCommands> commands;
    private final Function<RuntimeCommands, Respondent> respondents;

    /** Limits shared by all runtime sockets of the process. @param open number of open connections @param maxOpen maximum number of connections ({@code stats maxconn}) @param timeoutMs idle timeout ({@code stats timeout}) */
    public record Limits(Gauge open, int maxOpen, long timeoutMs) {}

    /** Creates a runtime socket. @param commands evaluated for each new connection, not earlier */
    public RuntimeSocket(StatsSocket socket, Limits limits, Supplier<RuntimeCommands> commands) {
        this(socket, limits, commands, runtime -> runtime::run);
    }

    private RuntimeSocket(
            StatsSocket socket,
            Limits limits,
            Supplier<RuntimeCommands> commands,
            Function<RuntimeCommands, Respondent> respondents) {
        this.socket = socket;
        this.limits = limits;
        this.commands = commands;
        this.respondents = respondents;
    }

    /** Creates the master socket ({@code -S}). */
    public static RuntimeSocket ofMaster(
            StatsSocket socket,
            Supplier<RuntimeCommands> commands,
            MasterControl control,
            String version) {
        return new RuntimeSocket(
                socket,
                new Limits(new Gauge(), MASTER_CALLERS, MASTER_TIMEOUT_MS),
                commands,
                runtime -> new MasterConversation(runtime, control, version));
    }

    @Override
    public long tryEnter() {
        return limits.open().tryIncrement(limits.maxOpen()) ? 0 : ASK_AGAIN_MS;
    }

    @Override
    public void accepted(Listener listener, Channel connection, Loop loop) {
        RuntimeCommands runtime = commands.get();
        connection.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        connection
                .pipeline()
                .addLast(
                        new CommandConversation(
                                runtime,
                                respondents.apply(runtime),
                                new CommandSession(socket, limits.timeoutMs()),
                                loop,
                                socket.bind().id(),
                                limits.open()::decrement));
        loop.adopt(connection);
    }
}
