package io.aplomb.monitoring.hardware;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Parser for the output of {@code dmsetup status --target multipath}. */
public final class Multipath {
    private static final Pattern MAP =
            Pattern.compile("^(\\S+): \\d+ \\d+ multipath (.*)", Pattern.MULTILINE);

    /** A path: its device number, A for active or F for failed, and its count of failures. */
    private static final Pattern PATH = Pattern.compile("(\\d+:\\d+) ([AF]) \\d+");

    private Multipath() {}

    /**
     * Returns the health of each device.
     *
     * @param minPaths the fewest paths of a healthy device; multipathd removes lost paths
     */
    public static List<DeviceHealth> parse(String status, int minPaths) {
        return MAP.matcher(status)
                .results()
                .map(it -> device(it.group(1), it.group(2), minPaths))
                .toList();
    }

    private static DeviceHealth device(String name, String groups, int minPaths) {
        List<MatchResult> paths = PATH.matcher(groups).results().toList();
        List<String> failed =
                paths.stream()
                        .filter(it -> it.group(2).equals("F"))
                        .map(it -> it.group(1))
                        .toList();
        int working = paths.size() - failed.size();
        int expected = Math.max(minPaths, paths.size());
        return new DeviceHealth(
                name,
                DeviceHealth.ofRedundant(working, expected),
                "%d of %d paths%s"
                        .formatted(
                                working,
                                expected,
                                failed.isEmpty() ? "" : ", failed: " + String.join(" ", failed)));
    }
}
