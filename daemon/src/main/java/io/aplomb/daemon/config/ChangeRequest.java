package io.aplomb.daemon.config;

import java.util.List;

/**
 * A request to change a document.
 *
 * @param text the new text, unless {@code version} is positive
 * @param version the earlier version whose texts are restored; 0 for none
 * @param why the author's reason; may be empty
 */
record ChangeRequest(
        String text, int version, Targets targets, Options options, String author, String why) {
    /**
     * The machines that change.
     *
     * @param named if empty, the machines that have the same text as the one that is asked or, for
     *     an earlier version, those whose text differs from it
     * @param except the machines to leave out if none is named, because they do not use the file
     */
    record Targets(List<String> named, List<String> except) {}

    /**
     * The conditions of a change.
     *
     * @param seen the version that the author has edited; 0 to replace any
     * @param force whether locally modified files are replaced
     * @param watchMs how long each machine watches its health after its reload
     */
    record Options(int seen, boolean force, long watchMs) {
        /** Long enough for a server to fail three checks at HAProxy's default interval of 2 s. */
        static final long DEFAULT_WATCH_MS = 8_000;
    }
}
