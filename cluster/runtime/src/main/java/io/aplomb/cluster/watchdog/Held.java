package io.aplomb.cluster.watchdog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A hold, and how far the guard has come with it. */
final class Held {

    /** Of stopping it. */
    enum Stage {
        /** Nobody stops it. */
        KEPT,
        /** To be stopped once those that need it are. */
        WAITING,
        /** A step of it runs, or its removal. */
        RUNNING,
        /** It is stopped. */
        DONE,
        /** No way was successful. */
        FAILED;

        boolean isOpen() {
            return this == WAITING || this == RUNNING;
        }
    }

    /** No step runs. */
    static final long NO_RUN = -1;

    final Hold hold;
    Stage stage = Stage.KEPT;

    /** Whether its steps are to demote it. */
    boolean demoting;

    /** Whether it was demoted and goes on. */
    boolean demoted;

    /** The next step. */
    int next;

    long run = NO_RUN;
    long limitNs = Long.MAX_VALUE;

    /** Whether its processes were killed since it is to be stopped. */
    boolean killed;

    /** Whether its removals succeeded; null before. */
    @Nullable Boolean removed;

    Held(Hold hold) {
        this.hold = hold;
    }

    /** Whether killing its processes would still help: one that is being demoted is to go on. */
    boolean isKillable() {
        boolean atWork = stage == Stage.WAITING || run != NO_RUN;
        return atWork && !demoting && !killed && !hold.processes().isEmpty();
    }

    /** To be stopped from the first step on as one that has crashed. */
    void kill() {
        wait(false);
        run = NO_RUN;
        limitNs = Long.MAX_VALUE;
        killed = true;
    }

    List<Step> steps() {
        return demoting ? hold.demote() : hold.stop();
    }

    /** To be stopped, or demoted, from the first step on. */
    void wait(boolean demote) {
        stage = Stage.WAITING;
        demoting = demote;
        killed = false;
        next = 0;
    }

    void runs(long number, long untilNs) {
        stage = Stage.RUNNING;
        run = number;
        limitNs = untilNs;
    }

    void settle(Stage settled) {
        stage = settled;
        run = NO_RUN;
        limitNs = Long.MAX_VALUE;
    }
}
