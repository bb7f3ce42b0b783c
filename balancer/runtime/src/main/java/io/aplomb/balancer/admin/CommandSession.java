package io.aplomb.balancer.admin;

import io.aplomb.balancer.model.StatsSocket;
import io.aplomb.balancer.model.StatsSocket.Level;
import io.aplomb.balancer.observability.log.Rings;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What one connection to the runtime socket has set for itself. For its thread. */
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
     * @param timeoutMs how long the connection may be silent
     */
    public CommandSession(Level level, long timeoutMs) {
        this.level = level;
        this.timeoutMs = timeoutMs;
    }

    /** With what the line of its socket says. */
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

    /** Whether the mode that this command switches is on. */
    boolean isIn(Command mode) {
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

    /** A level can only be lowered. */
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

    /** Whether more lines are wanted after the first. */
    public boolean prompting() {
        return prompting;
    }

    void togglePrompt() {
        prompting = !prompting;
    }

    /** What the last command goes on to tell, until the caller says anything. */
    Rings.@Nullable Reader following() {
        return following;
    }

    void follow(Rings.Reader reader) {
        following = reader;
    }

    void followNoMore() {
        following = null;
    }

    /** Whether {@code quit} was said. */
    public boolean ended() {
        return ended;
    }

    void end() {
        ended = true;
    }
}
