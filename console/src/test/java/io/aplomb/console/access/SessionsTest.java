package io.aplomb.console.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionsTest {

    private static final Caller MARIE = new Caller("marie", Role.ADMIN);

    @TempDir private Path directory;
    private long nowNs;
    private TokenStore tokens;
    private Sessions sessions;
    private String token;

    @BeforeEach
    void makeToken() throws IOException {
        tokens = new TokenStore(directory);
        token = tokens.add(MARIE.name(), MARIE.role()).orElseThrow();
        sessions = new Sessions(tokens, clock());
    }

    private Clock clock() {
        return new Clock() {
            @Override
            public long monotonicNs() {
                return nowNs;
            }

            @Override
            public long wallMs() {
                throw new AssertionError("sessions know no dates");
            }
        };
    }

    @Test
    void session_idleFor12Hours_expires() throws IOException {
        String session = sessions.open(token).orElseThrow();
        nowNs += TimeUnit.HOURS.toNanos(11);
        assertThat(sessions.caller(session)).contains(MARIE);
        nowNs += TimeUnit.HOURS.toNanos(11);
        assertThat(sessions.caller(session)).contains(MARIE);
        nowNs += TimeUnit.HOURS.toNanos(13);
        assertThat(sessions.caller(session)).isEmpty();
    }

    @Test
    void repeatedLogins_doNotEvictOtherUsers() throws IOException {
        String session = sessions.open(token).orElseThrow();
        String other = tokens.add("viewer", Role.VIEWER).orElseThrow();
        String first = sessions.open(other).orElseThrow();
        for (int i = 0; i < Sessions.MAX_SESSIONS_PER_TOKEN; i++) {
            assertThat(sessions.open(other)).isPresent();
        }
        assertThat(sessions.caller(first)).isEmpty();
        assertThat(sessions.caller(session)).contains(MARIE);
    }

    @Test
    void invitation_opensOneSession_withinTenMinutes() throws IOException {
        String code = sessions.invite(() -> Optional.of(MARIE));
        assertThat(sessions.caller(sessions.open(code).orElseThrow())).contains(MARIE);
        assertThat(sessions.open(code)).isEmpty();

        String late = sessions.invite(() -> Optional.of(MARIE));
        nowNs += TimeUnit.MINUTES.toNanos(11);
        assertThat(sessions.open(late)).isEmpty();
    }
}
