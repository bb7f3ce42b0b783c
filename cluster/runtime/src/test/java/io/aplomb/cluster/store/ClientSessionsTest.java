package io.aplomb.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ClientSessionsTest {
    private final ClientSessions sessions = new ClientSessions();
    private final RegisterMachine machine = new RegisterMachine();
    private final EntryApplier applier = new EntryApplier(sessions, machine);

    private ApplyResult apply(
            long index, long session, long sequence, long settled, String command) {
        return applier.apply(
                1,
                index,
                new CommandEnvelope(
                        session, sequence, settled, command.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void commandSentTwice_isAppliedOnceAndAnsweredTheSame() {
        apply(5, CommandEnvelope.NEW_SESSION, 0, 1, "");
        apply(6, 5, 1, 1, "a=first");
        ApplyResult once = apply(7, 5, 2, 1, "a=second");
        ApplyResult again = apply(8, 5, 2, 1, "a=second");
        assertThat(new String(once.reply(), StandardCharsets.UTF_8)).isEqualTo("first");
        assertThat(again).isEqualTo(once);
        assertThat(machine.applied()).isEqualTo(2);
    }

    @Test
    void commandSettledAndSentAgain_isNotApplied() {
        apply(5, CommandEnvelope.NEW_SESSION, 0, 1, "");
        apply(6, 5, 1, 1, "a+");
        apply(7, 5, 2, 2, "a+");
        assertThat(apply(8, 5, 1, 1, "a+").kind()).isEqualTo(ApplyResult.Kind.SETTLED);
        assertThat(machine.get("a")).isEqualTo("2");
    }

    @Test
    void unknownSession_isRefused() {
        assertThat(apply(6, 5, 1, 1, "a+").kind()).isEqualTo(ApplyResult.Kind.NO_SESSION);
        assertThat(machine.applied()).isZero();
    }

    @Test
    void leastRecentlyUsedSession_isEvicted() {
        apply(1, CommandEnvelope.NEW_SESSION, 0, 1, "");
        apply(2, CommandEnvelope.NEW_SESSION, 0, 1, "");
        for (int i = 3; i <= ClientSessions.SESSIONS_MAX; i++) {
            apply(i, CommandEnvelope.NEW_SESSION, 0, 1, "");
        }
        apply(1000, 1, 1, 1, "a+");
        apply(1001, CommandEnvelope.NEW_SESSION, 0, 1, "");
        assertThat(apply(1002, 1, 2, 1, "a+").kind()).isEqualTo(ApplyResult.Kind.DONE);
        assertThat(apply(1003, 2, 1, 1, "a+").kind()).isEqualTo(ApplyResult.Kind.NO_SESSION);
    }

    @Test
    void sessions_roundTrip() throws IOException {
        for (int i = 1; i <= ClientSessions.SESSIONS_MAX; i++) {
            apply(i, CommandEnvelope.NEW_SESSION, 0, 1, "");
            apply(1000 + i, i, 7, 3, "b" + i + "=" + i);
        }
        apply(5000, 1, 8, 3, "a+");
        ClientSessions copy = new ClientSessions();
        copy.decode(sessions.encode());
        assertThat(copy.encode()).isEqualTo(sessions.encode());
        copy.open(6000);
        sessions.open(6000);
        assertThat(copy.encode()).as("the same one makes room").isEqualTo(sessions.encode());
    }
}
