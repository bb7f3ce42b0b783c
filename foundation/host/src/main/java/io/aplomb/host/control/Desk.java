package io.aplomb.host.control;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Outcome;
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

/** The control socket of one process: {@code COMPONENT-PID.sock} in the runtime directory. It is opened before the process drops privileges, so the same users can connect afterwards. */
public final class Desk implements AutoCloseable {

    /** Requests the status. The response is a {@link ProcessPart}. */
    static final String PART = "part";

    /** Executes an action for a user. The response is an {@link Outcome}, or exit code {@link #NOT_MINE}. */
    static final String ACT = "act";

    /** Reloads the configuration. The response is an {@link Outcome}. */
    static final String RELOAD = "reload";

    /** Validates new content for a file, passed as one character per byte. The response is an {@link Outcome}. */
    static final String CHECK = "check";

    /** Requests the recent log lines. The response is an array of {@link LogLine}. */
    static final String LOG_LINES = "log";

    static final int OK = 0;
    static final int FAILED = 1;

    /** The process does not have the action's target. */
    static final int NOT_MINE = 2;

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.control");

    /** Several sockets can have one PID: containers that share the directory, or tests in one JVM. */
    private static final int MAX_OF_A_NUMBER = 64;

    private final @Nullable AdminServer server;

    private Desk(@Nullable AdminServer server) {
        this.server = server;
    }

    /** Opens the control socket. If that fails, the process keeps running but is invisible to the console. @param component {@code proxy}, {@code vrrp}, {@code cluster} or {@code mon} */
    public static Desk open(
            Map<String, String> environment, String component, Attendant attendant) {
        try {
            Optional<Path> folder = RunFolder.of(environment);
            if (folder.isEmpty()) {
                return new Desk(null);
            }
            RunFolder.make(folder.get());
            Leftovers.sweep(folder.get(), component);
            return new Desk(opened(folder.get(), component, attendant));
        } catch (IOException | RuntimeException refused) {
            LOG.info("the console will not see this process: {}", refused.getMessage());
            return new Desk(null);
        }
    }

    private static AdminServer opened(Path folder, String component, Attendant attendant)
            throws IOException {
        String name = component + "-" + ProcessHandle.current().pid();
        for (int i = 1; true; i++) {
            Path socket = folder.resolve(i == 1 ? name + ".sock" : name + "." + i + ".sock");
            try {
                return AdminServer.open(socket, caller -> answer(caller, attendant));
            } catch (AdminServer.AnsweredException taken) {
                if (i == MAX_OF_A_NUMBER) {
                    throw taken;
                }
            }
        }
    }

    private static int answer(Caller caller, Attendant attendant) {
        List<String> words = caller.request().words();
        try {
            Object answer =
                    switch (words.isEmpty() ? "" : words.getFirst()) {
                        case PART -> attendant.part();
                        case RELOAD -> {
                            Outcome outcome = attendant.reload();
                            LOG.info("asked to reload: {}", outcome.text());
                            yield outcome;
                        }
                        case CHECK ->
                                attendant.check(
                                        Path.of(words.get(1)),
                                        words.get(2).getBytes(StandardCharsets.ISO_8859_1));
                        case LOG_LINES -> attendant.log().toArray(LogLine[]::new);
                        case ACT -> {
                            Action action = PlatformJson.read(words.get(1), Action.class);
                            Optional<Outcome> outcome = attendant.act(action, words.get(2));
                            if (outcome.isEmpty()) {
                                yield NOT_MINE;
                            }
                            LOG.info("{} by {}: {}", action, words.get(2), outcome.get().text());
                            yield outcome.get();
                        }
                        default -> throw new IOException("unknown request; this process runs another version");
                    };
            if (answer instanceof Integer code) {
                return code;
            }
            caller.out().print(PlatformJson.write(answer));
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
