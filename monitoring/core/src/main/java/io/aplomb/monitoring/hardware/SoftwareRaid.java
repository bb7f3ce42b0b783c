package io.aplomb.monitoring.hardware;

import io.aplomb.monitoring.hardware.DeviceHealth.Level;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parser for {@code /proc/mdstat}, the status of Linux software RAID. Source: md(4). */
public final class SoftwareRaid {
    private static final Pattern ARRAY =
            Pattern.compile("^(md\\S+) : (\\w+)(.*)((?:\\n[ \\t]+\\S.*)*)", Pattern.MULTILINE);
    private static final Pattern COUNTS = Pattern.compile("\\[(\\d{1,4})/(\\d{1,4})] \\[[U_]+]");
    private static final Pattern FAULTY = Pattern.compile("(\\S+)\\[\\d+](?:\\([A-Z]\\))*\\(F\\)");

    private SoftwareRaid() {}

    /** Returns the health of each array. */
    public static List<DeviceHealth> parse(String mdstat) {
        return ARRAY.matcher(mdstat)
                .results()
                // A container of Intel or DDF metadata is always inactive.
                .filter(it -> !it.group(4).matches("(?s).*super external:(imsm|ddf).*"))
                .map(it -> array(it.group(1), it.group(2), it.group(3), it.group(4)))
                .toList();
    }

    private static DeviceHealth array(String name, String state, String members, String details) {
        if (!state.equals("active")) {
            // An inactive array is not in use; it may be the remains of one on a reused disk.
            return new DeviceHealth(
                    name, state.equals("broken") ? Level.FAILED : Level.DEGRADED, state);
        }
        List<String> faulty = FAULTY.matcher(members).results().map(it -> it.group(1)).toList();
        String suffix = faulty.isEmpty() ? "" : ", faulty: " + String.join(" ", faulty);
        Level withFaulty = faulty.isEmpty() ? Level.HEALTHY : Level.DEGRADED;
        Matcher counts = COUNTS.matcher(details);
        if (!counts.find()) {
            return new DeviceHealth(name, withFaulty, "active without redundancy" + suffix);
        }
        int disks = Integer.parseInt(counts.group(1));
        int missing = disks - Integer.parseInt(counts.group(2));
        Level withMissing = missing > tolerance(members, disks) ? Level.FAILED : Level.DEGRADED;
        return new DeviceHealth(
                name,
                missing == 0 ? withFaulty : withMissing,
                "%d of %d disks%s%s"
                        .formatted(
                                disks - missing,
                                disks,
                                suffix,
                                details.contains("recovery") ? ", rebuilding" : ""));
    }

    /** Returns how many disks may be missing. The kernel keeps the last copy in RAID 1 and 10. */
    private static int tolerance(String members, int disks) {
        if (members.contains(" raid4 ") || members.contains(" raid5 ")) {
            return 1;
        }
        return members.contains(" raid6 ") ? 2 : disks - 1;
    }
}
