package io.aplomb.databases.valkey;

import io.aplomb.databases.model.Position;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.regex.Pattern;

/** The end of a primary's writes in a switchover. Not thread-safe. */
record HandOver(Instance instance, String target) {
    /** The pause must not end by itself, or a write could follow the last heartbeat. */
    private static final Duration PAUSE = Duration.ofDays(1);

    /** The time for clients to read their replies, which may hold jobs that have left a queue. */
    private static final Duration REPLY_LIMIT = Duration.ofSeconds(2);

    private static final Pattern UNSENT_REPLY = Pattern.compile(" (obl|oll)=[1-9].* user=default ");

    /** Returns the position of the last write, which the target has. */
    Position run() throws IOException, InterruptedException {
        try (ValkeyConnection local = instance.connect();
                ValkeyConnection replica = instance.connectTo(target)) {
            local.call("CLIENT", "UNPAUSE"); // an earlier daemon may have begun
            long offset = local.info().offset();
            // A target that cannot catch up holds up no client.
            await(() -> replica.info().offset() >= offset);
            instance.liftMemoryLimit(local);
            local.call("MULTI");
            Heartbeat.write(local, "", offset, instance.environment().set().voters().floor());
            local.call("CLIENT", "PAUSE", PAUSE.toMillis(), "WRITE");
            local.call("EXEC");
            Heartbeat last = Heartbeat.read(local);
            await(() -> Heartbeat.read(replica).equals(last));
            new Poll(REPLY_LIMIT).until(() -> !hasUnsentReply(local));
            // Clients reconnect after a closed connection, but few do after the error READONLY.
            local.call("MULTI");
            local.call("CLIENT", "KILL", "USER", Instance.APPLICATION);
            Instance.detach(local);
            local.call("EXEC");
            return last.position(offset);
        } finally {
            resume();
        }
    }

    private void await(Poll.Condition<IOException> received)
            throws IOException, InterruptedException {
        if (!new Poll(Instance.TIMEOUT).until(received)) {
            throw new IOException(target + " has not received the last writes");
        }
    }

    private static boolean hasUnsentReply(ValkeyConnection local) throws IOException {
        return UNSENT_REPLY.matcher(String.join("", local.call("CLIENT", "LIST"))).find();
    }

    /** If this fails on a primary, its heartbeat blocks, and it is replaced like one that hangs. */
    private void resume() throws IOException {
        try (ValkeyConnection local = instance.connect()) {
            local.call("CLIENT", "UNPAUSE");
        }
        instance.configure();
    }
}
