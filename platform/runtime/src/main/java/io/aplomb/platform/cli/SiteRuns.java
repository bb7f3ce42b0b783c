package io.aplomb.platform.cli;

import io.aplomb.platform.model.Platform;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/**
 * The order in which a computer that reaches both sites applies a file: the active site comes
 * first.
 */
public final class SiteRuns {
    /**
     * The exit code of {@code apply} at a standby site whose active site has not applied that file.
     */
    static final int STANDBY = 3;

    private SiteRuns() {}

    /** The run of the command at one site. */
    public interface Run {
        /** Returns the exit code, or nothing if no machine of the site can be reached. */
        OptionalInt at(Platform site) throws IOException, InterruptedException;
    }

    /**
     * Runs the command at each site, and returns the exit code. The standby site has usually
     * followed by itself when its turn comes, but only this run can install programs and add
     * machines there. One that is unreachable, or has not heard of the change, follows later.
     */
    public static int run(List<Platform> sites, Run run) throws IOException, InterruptedException {
        OptionalInt first = run.at(sites.getFirst());
        if (sites.size() == 1 || hasFailed(first)) {
            return first.orElse(1);
        }
        OptionalInt second = run.at(sites.getLast());
        if (hasFailed(second)) {
            return second.getAsInt();
        }
        if (first.orElse(0) == STANDBY && second.orElse(1) == 0) {
            OptionalInt again = run.at(sites.getFirst());
            return hasFailed(again) ? again.getAsInt() : 0;
        }
        return first.orElse(1) == 0 || second.orElse(1) == 0 ? 0 : 1;
    }

    private static boolean hasFailed(OptionalInt code) {
        return code.isPresent() && code.getAsInt() != 0 && code.getAsInt() != STANDBY;
    }
}
