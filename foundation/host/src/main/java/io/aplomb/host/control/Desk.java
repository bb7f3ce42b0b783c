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

/**
 * Where one process is asked: the socket {@code COMPONENT-PID.sock} in the run folder. It is opened
 * while the process still has the rights that it began with; whoever it is later, those who could
 * ask it go on to.
 */
public final class Desk implements AutoCloseable {

    /** How does it stand? Answered by a {@link ProcessPart}. */
    static final String PART = "part";

    /** Do this, for that person. Answered by an {@link Outcome}, or with {@link #NOT_MINE}. */
    static final String ACT = "act";

    /** Take the configuration up again. Answered by an {@link Outcome}. */
    static final String RELOAD = "reload";

    /**
     * Would you take these octets, one a character, for that file? Answered by an {@link Outcome}.
     */
    static final String CHECK = "check";

    /** What have you logged? Answered by an array of {@link LogLine}. */
    static final String LOG_LINES = "log";

    static final int OK = 0;
    static final int FAILED = 1;

    /** The action is about nothing that the process has. */
    static final int NOT_MINE = 2;

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.desk");

    /** Processes of one number: containers that share the folder, tests in one process. */
    private static final int MAX_OF_A_NUMBER = 64;

    private final @Nullable AdminServer server;

    private Desk(@Nullable AdminServer server) {
        this.server = server;
    }

    /**
     * Opens one. Where that cannot be, the console does not see the process, which runs
     * nevertheless.
     *
     * @param component what the process is: {@code proxy}, {@code vrrp}, {@code cluster}, {@code
     *     mon}
     */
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
                        default -> throw new IOException("this process is of another version");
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
                // It has become another user. Whoever comes next takes the socket away.
                LOG.debug("a socket stays: {}", notAllowed.getMessage());
            }
        }
    }
}
