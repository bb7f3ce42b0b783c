package io.aplomb.daemon.machine;

import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Transport;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The replacement of the keys by which the machines recognize each other on port 2224.
 *
 * <p>A machine publishes its new fingerprint through the cluster's state, which does not depend on
 * these keys. The others therefore learn it even if the command is interrupted. Another site learns
 * it from a machine that it still knows, so only one machine changes at a time.
 */
public record MachineKeys(Transport transport, List<String> members) {
    /** Fails unless a machine's key can change, and the other site knows its present one. */
    public static final Operation<Empty, Empty> CHECK =
            Operation.of("machine-key.check", Empty.class);

    /** Gives a machine a new key, and returns the fingerprint. */
    public static final Operation<Empty, String> RENEW =
            new Operation<>("machine-key.renew", Empty.class, String.class);

    /** Returns the fingerprint that a machine has stored for a host; empty if it has none. */
    public static final Operation<String, String> KNOWN =
            new Operation<>("machine-key.known", String.class, String.class);

    /** Another site learns of a change within seconds. */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final long POLL_MS = 250;

    /** Replaces the key of each member, and reports it. */
    public void rotate(Consumer<String> progress) throws IOException, InterruptedException {
        for (String member : members) {
            transport.namingMachine().run(member, CHECK, Operation.EMPTY);
        }
        for (String member : members) {
            String fingerprint = transport.namingMachine().call(member, RENEW, Operation.EMPTY);
            Poll poll = new Poll(LIMIT, POLL_MS);
            for (Optional<String> problem = problem(member, fingerprint);
                    problem.isPresent();
                    problem = problem(member, fingerprint)) {
                poll.pauseOrFail(problem.get());
            }
            progress.accept("%s: has the key %s".formatted(member, fingerprint));
        }
    }

    /** Returns why the next machine must not change its key yet. */
    private Optional<String> problem(String member, String fingerprint) {
        Transport named = transport.namingMachine();
        try {
            for (String other : members) {
                if (!other.equals(member)
                        && !named.call(other, KNOWN, member).equals(fingerprint)) {
                    return Optional.of(
                            "%s does not know the new key of %s".formatted(other, member));
                }
            }
            named.run(member, CHECK, Operation.EMPTY);
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(String.valueOf(failed.getMessage()));
        }
    }
}
