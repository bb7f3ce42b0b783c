package io.aplomb.balancer.listener;

import io.aplomb.balancer.transport.Loop;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Registry of the client connections of one loop. Confined to that loop. */
public final class LiveSessions {

    private final Set<LiveSession> all = new LinkedHashSet<>();

    private LiveSessions() {}

    /** Returns the registry of a context's loop. */
    public static LiveSessions of(SessionContext context) {
        return context.local(LiveSessions.class, LiveSessions::onLoop);
    }

    private static LiveSessions onLoop(Loop loop) {
        return new LiveSessions();
    }

    public void add(LiveSession session) {
        all.add(session);
    }

    public void remove(LiveSession session) {
        all.remove(session);
    }

    /** Returns a snapshot. Any session in it may end before it is used. */
    public List<LiveSession> all() {
        return List.copyOf(all);
    }

    /** Makes each session close when idle, starting at a random time within the given period. */
    public void endWithin(long spreadMs, Loop loop) {
        for (LiveSession session : all()) {
            Runnable end =
                    () -> {
                        if (all.contains(session)) {
                            session.endWhenIdle();
                        }
                    };
            var _ =
                    loop.executor()
                            .schedule(
                                    end,
                                    ThreadLocalRandom.current().nextLong(spreadMs),
                                    TimeUnit.MILLISECONDS);
        }
    }

    /** Runs an action on each session. The action may end the session. */
    public void forEach(Consumer<LiveSession> action) {
        all().forEach(action);
    }
}
