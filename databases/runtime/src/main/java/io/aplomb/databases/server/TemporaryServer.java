package io.aplomb.databases.server;

import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A server that runs on a restored copy for as long as the daemon waits for it. It is killed when
 * it is closed, and when the daemon dies. Not thread-safe.
 */
public final class TemporaryServer implements AutoCloseable {
    /** A recovery takes as long as its log requires. */
    private static final Duration LIMIT = Duration.ofDays(7);

    private static final String LAST_ERRORS =
            "grep -E 'FATAL|PANIC|\\[ERROR\\]' \"$1\" | grep -v -e 'the database system is' -e Aborting | tail -n 2";

    private final Account account;
    private final Path log;
    private final Thread thread;
    private volatile boolean exitedCleanly;

    /** A way to connect to the server. */
    public interface Connector<T> {
        /** Opens a session, or fails if the server is not ready. */
        T connect() throws IOException;
    }

    /** Starts a server, whose output goes to a file in a directory of the account. */
    public TemporaryServer(Account account, List<String> server, Path work) {
        this.account = account;
        this.log = work.resolve("server.log");
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "setpriv",
                                "--pdeathsig",
                                "KILL",
                                "--",
                                "sh",
                                "-c",
                                "exec \"$@\" >\"$0\" 2>&1",
                                log.toString()));
        command.addAll(server);
        this.thread = Thread.ofVirtual().name("temporary-server").start(() -> run(command));
    }

    private void run(List<String> command) {
        try {
            account.run(command, Map.of(), "", LIMIT);
            exitedCleanly = true;
        } catch (IOException | InterruptedException _) {
            // The waiting thread reports the error from the log.
        }
    }

    /** Waits until the server accepts a connection. */
    public <T> T await(Connector<T> connector, Predicate<IOException> isPermanent)
            throws IOException, InterruptedException {
        Poll poll = new Poll(LIMIT);
        while (true) {
            try {
                return connector.connect();
            } catch (IOException refused) {
                if (isPermanent.test(refused)) {
                    throw refused;
                }
                if (!thread.isAlive()) {
                    throw failure("does not start");
                }
                poll.pauseOrFail("the server on the restored data does not start");
            }
        }
    }

    /** Waits for the end of a shutdown that has been requested. */
    public void awaitShutdown() throws IOException, InterruptedException {
        thread.join();
        if (!exitedCleanly) {
            throw failure("has not shut down cleanly");
        }
    }

    private IOException failure(String predicate) throws IOException, InterruptedException {
        String errors = account.run("sh", "-c", LAST_ERRORS, "sh", log.toString());
        return new IOException(
                "the server on the restored data %s: %s"
                        .formatted(
                                predicate,
                                errors.replaceAll("(?m)^.*?(FATAL:|PANIC:|\\[ERROR])\\s*", "")
                                        .strip()
                                        .replace("\n", "; ")));
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
