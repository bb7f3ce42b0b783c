package io.aplomb.cluster.simulate;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An operation result to inject, written as {@code vip_monitor_10000@node1=7}.
 *
 * @param resource the resource; a clone instance includes its number, as in {@code web:0}
 * @param task the operation name
 * @param intervalMs 0 for a one-time operation
 * @param rc the agent's OCF exit code
 */
record InjectedResult(String resource, String task, long intervalMs, String node, int rc) {

    /** Resource names may contain underscores, as do two operation names. */
    private static final Pattern FORM =
            Pattern.compile("(.+?)_(migrate_to|migrate_from|[^_@]+)_(\\d{1,12})@(.+)=(\\d{1,9})");

    /** Parses a result; empty if the text is malformed. */
    public static Optional<InjectedResult> parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                new InjectedResult(
                        form.group(1),
                        form.group(2),
                        Long.parseLong(form.group(3)),
                        form.group(4),
                        Integer.parseInt(form.group(5))));
    }

    /** Returns the operation key: {@code vip_monitor_10000}. */
    String key() {
        return resource + '_' + operation();
    }

    /** Returns the key without the resource: {@code monitor_10000}. */
    String operation() {
        return task + '_' + intervalMs;
    }

    /** Returns whether the result is a failure. "Not running" from a one-time operation is not. */
    boolean countsAsFailure() {
        return rc != 0 && !(rc == NOT_RUNNING && intervalMs == 0);
    }

    private static final int NOT_RUNNING = 7;

    @Override
    public String toString() {
        return key() + '@' + node + '=' + rc;
    }
}
