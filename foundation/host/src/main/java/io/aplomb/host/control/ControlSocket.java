package io.aplomb.host.control;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.host.logging.LogLine;
import io.aplomb.host.rpc.AdminServer;
import io.aplomb.host.rpc.Caller;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The control socket of one process: {@code COMPONENT-PID.sock} in the runtime directory. It is
 * opened before the process drops privileges, so the same users can connect afterwards.
 */
public final class ControlSocket implements AutoCloseable {

    /** Requests the status. The response is a {@link ProcessStatusReport}. */
    static final String STATUS = "part";

    /**
     * Executes an action for a user. The response is an {@link ActionOutcome}, or exit code {@link
     * #NOT_APPLICABLE}.
     */
    static final String ACT = "act";

    /** Reloads the configuration. The response is an {@link ActionOutcome}. */
    static final String RELOAD = "reload";

    /**
     * Validates new content for a file, passed as one character per byte. The response is an {@link
     * ActionOutcome}.
     */
    static final String CHECK = "check";

    /** Requests the recent log lines. The response is an array of {@link LogLine}. */
    static final String LOG_LINES = "log";

    /** Runs a cache command. The response is as for {@link #ACT}. */
    static final String CACHE = "cache";

    static final int OK = 0;
    static final int FAILED = 1;

    /** The process does not have the action's target. */
    static final int NOT_APPLICABLE = 2;

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.control");

    /**
     * Several sockets can have one PID: containers that share the directory, or tests in one JVM.
     */
    private static final int MAX_SOCKETS_PER_PID = 64;

    private final @Nullable AdminServer server;

    private ControlSocket(@Nullable AdminServer server) {
        this.server = server;
    }

    /**
     * Opens the control socket. If that fails, the process keeps running but is invisible to the
     * console.
     *
     * @param component {@code proxy}, {@code vrrp}, {@code cluster} or {@code mon}
     */
    public static ControlSocket open(
            Map<String, String> environment, String component, ManagedService service) {
        try {
            Optional<Path> directory = RuntimeDirectory.of(environment);
            if (directory.isEmpty()) {
                return new ControlSocket(null);
            }
            RuntimeDirectory.create(directory.get());
            ControlSocketFiles.removeStale(directory.get(), component);
            return new ControlSocket(listen(directory.get(), component, service));
        } catch (IOException | RuntimeException refused) {
            LOG.info("the console will not see this process: {}", refused.getMessage());
            return new ControlSocket(null);
        }
    }

    private static AdminServer listen(Path directory, String component, ManagedService service)
            throws IOException {
        String name = component + "-" + ProcessHandle.current().pid();
        for (int i = 1; true; i++) {
            Path socket = directory.resolve(i == 1 ? name + ".sock" : name + "." + i + ".sock");
            try {
                return AdminServer.open(socket, caller -> handle(caller, service));
            } catch (AdminServer.SocketInUseException taken) {
                if (i == MAX_SOCKETS_PER_PID) {
                    throw taken;
                }
            }
        }
    }

    private static int handle(Caller caller, ManagedService service) {
        List<String> arguments = caller.request().arguments();
        try {
            Object response =
                    switch (arguments.isEmpty() ? "" : arguments.getFirst()) {
                        case STATUS -> service.status();
                        case RELOAD -> {
                            ActionOutcome outcome = service.reload();
                            LOG.info("asked to reload: {}", outcome.text());
                            yield outcome;
                        }
                        case CHECK ->
                                service.check(
                                        Path.of(arguments.get(1)),
                                        arguments.get(2).getBytes(StandardCharsets.ISO_8859_1));
                        case LOG_LINES -> service.log().toArray(LogLine[]::new);
                        case CACHE ->
                                service.cache(arguments.subList(1, arguments.size()))
                                        .<Object>map(outcome -> outcome)
                                        .orElse(NOT_APPLICABLE);
                        case ACT -> {
                            Action action = PlatformJson.read(arguments.get(1), Action.class);
                            Optional<ActionOutcome> outcome = service.act(action, arguments.get(2));
                            if (outcome.isEmpty()) {
                                yield NOT_APPLICABLE;
                            }
                            LOG.info(
                                    "{} by {}: {}", action, arguments.get(2), outcome.get().text());
                            yield outcome.get();
                        }
                        default ->
                                throw new IOException(
                                        "unknown request; this process runs another version");
                    };
            if (response instanceof Integer code) {
                return code;
            }
            caller.out().print(PlatformJson.write(response));
            return OK;
        } catch (IOException failed) {
            caller.err().print(failed.getMessage());
            return FAILED;
        }
    }

    @Override
    public void close() {
        if (server != null) {
            try {
                server.close();
            } catch (IOException notAllowed) {
                // The process has changed its user. The next process of this component removes the
                // socket.
                LOG.debug("cannot remove the control socket: {}", notAllowed.getMessage());
            }
        }
    }
}
