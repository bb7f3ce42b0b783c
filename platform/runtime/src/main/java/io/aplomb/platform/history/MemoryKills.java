package io.aplomb.platform.history;

import io.aplomb.host.process.SystemPrograms;
import io.aplomb.linux.ProcessUsage;
import io.aplomb.platform.usage.Part;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The finder of the parts whose processes the kernel has killed for lack of memory. Only a program
 * with limits has a control group that counts those, so it reads the kernel's log. Not thread-safe.
 */
final class MemoryKills {
    private static final Logger LOG = LoggerFactory.getLogger(MemoryKills.class);

    /** The line of mm/oom_kill.c. A process chooses the name in the parentheses. */
    private static final Pattern KILL =
            Pattern.compile("[^(]*: Killed process (\\d{1,9}) \\(.* UID:(\\d{1,10}) [^)]*");

    /** The kernel's buffer is usually smaller. */
    private static final int LOG_BYTES = 1 << 20;

    private static final Duration LOG_LIMIT = Duration.ofSeconds(5);

    private final KernelLog log;

    /** The last measurement of each program that has run here, by its resource. */
    private final Map<String, ProcessMeter.Program> known = new HashMap<>();

    /** A source of the kernel's messages. */
    interface KernelLog {
        String read() throws IOException, InterruptedException;
    }

    MemoryKills(KernelLog log) {
        this.log = log;
    }

    static String kernelErrors() throws IOException, InterruptedException {
        List<String> command = List.of("dmesg", "--kernel", "--level=err", "--notime");
        return SystemPrograms.output(
                "dmesg", SystemPrograms.runner(command).capture(LOG_BYTES), LOG_LIMIT);
    }

    /**
     * Returns a part for each of the last kills that has hit one.
     *
     * @param count the machine's kills since the previous call
     */
    List<Part> victims(List<ProcessMeter.Program> programs, int count) {
        List<Part> victims = new ArrayList<>();
        for (Matcher kill : count == 0 ? List.<Matcher>of() : newest(count)) {
            List<ProcessMeter.Program> all =
                    Stream.concat(known.values().stream(), programs.stream()).toList();
            victim(all, Integer.parseInt(kill.group(1)), Long.parseLong(kill.group(2)))
                    .ifPresent(victims::add);
        }
        known.keySet()
                .retainAll(
                        programs.stream()
                                .map(ProcessMeter.Program::resource)
                                .collect(Collectors.toSet()));
        programs.stream()
                .filter(it -> it.usage().isPresent())
                .forEach(it -> known.put(it.resource(), it));
        return victims;
    }

    private List<Matcher> newest(int count) {
        try {
            return log
                    .read()
                    .lines()
                    .map(KILL::matcher)
                    .filter(Matcher::matches)
                    .toList()
                    .reversed()
                    .stream()
                    .limit(count)
                    .toList();
        } catch (IOException failed) {
            LOG.debug("cannot read the kernel's log: {}", failed.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return List.of();
    }

    /**
     * A process that no measurement has seen counts for the application or the database that alone
     * uses its account.
     */
    private static Optional<Part> victim(List<ProcessMeter.Program> programs, int pid, long uid) {
        SortedSet<Part> parts = new TreeSet<>();
        for (ProcessMeter.Program each : programs) {
            Map<Integer, Long> users = each.usage().map(ProcessUsage::users).orElse(Map.of());
            if (users.getOrDefault(pid, -1L) == uid) {
                return Optional.of(each.part());
            } else if (uid != 0 && users.containsValue(uid)) {
                parts.add(each.part());
            }
        }
        if (parts.size() <= 1) {
            return parts.stream().findFirst();
        }
        String owner = parts.first().owner();
        return Optional.of(new Part(Part.Kind.APPLICATION, owner))
                .filter(_ -> parts.stream().allMatch(it -> it.owner().equals(owner)));
    }
}
