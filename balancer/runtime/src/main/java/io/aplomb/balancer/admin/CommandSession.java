package io.aplomb.balancer.admin;

import io.aplomb.balancer.model.StatsSocket;
import io.aplomb.balancer.model.StatsSocket.Level;
import io.aplomb.balancer.observability.log.Rings;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Per-connection settings of a runtime socket client. Not thread-safe. */
public final class CommandSession {

    private static final long MS_PER_S = 1_000;

    private Level level;
    private long timeoutMs;
    private boolean prompting;
    private boolean ended;
    private boolean exposesListeners;
    private StatsSocket.SeverityOutput severityOutput = StatsSocket.SeverityOutput.NONE;
    private final Set<Command> modes = EnumSet.noneOf(Command.class);
    private Rings.@Nullable Reader following;

    /**
     * Creates a session.
     *
     * @param timeoutMs the idle timeout of the connection
     */
    public CommandSession(Level level, long timeoutMs) {
        this.level = level;
        this.timeoutMs = timeoutMs;
    }

    /** Creates a session with the settings of the given socket. */
    CommandSession(StatsSocket socket, long timeoutMs) {
        this(socket.level(), timeoutMs);
        this.exposesListeners = socket.exposesListeners();
        this.severityOutput = socket.severityOutput();
    }

    boolean exposesListeners() {
        return exposesListeners;
    }

    StatsSocket.SeverityOutput severityOutput() {
        return severityOutput;
    }

    void severityOutput(StatsSocket.SeverityOutput form) {
        severityOutput = form;
    }

    /** Returns whether the mode that the given command switches is enabled. */
    boolean isModeEnabled(Command mode) {
        return modes.contains(mode);
    }

    void switchMode(Command mode, boolean on) {
        if (on) {
            modes.add(mode);
        } else {
            modes.remove(mode);
        }
    }

    public Level level() {
        return level;
    }

    /** Lowers the level and leaves expert mode. The level is never raised. */
    void lowerTo(Level lower) {
        modes.remove(Command.EXPERT_MODE);
        level = lower.compareTo(level) < 0 ? lower : level;
    }

    boolean isAtLeast(Level needed) {
        return level.compareTo(needed) >= 0;
    }

    public long timeoutMs() {
        return timeoutMs;
    }

    void timeoutSeconds(long seconds) {
        timeoutMs = seconds * MS_PER_S;
    }

    /** Returns whether prompt mode is on, in which the connection stays open for further lines. */
    public boolean prompting() {
        return prompting;
    }

    void togglePrompt() {
        prompting = !prompting;
    }

    /** Returns the ring reader whose events are streamed until the client sends input, or null. */
    Rings.@Nullable Reader following() {
        return following;
    }

    void follow(Rings.Reader reader) {
        following = reader;
    }

    void stopFollowing() {
        following = null;
    }

    /** Returns whether the session has ended, for example through {@code quit}. */
    public boolean ended() {
        return ended;
    }

    void end() {
        ended = true;
    }
}
