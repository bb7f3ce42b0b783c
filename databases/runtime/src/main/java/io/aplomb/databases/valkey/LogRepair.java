package io.aplomb.databases.valkey;

import io.aplomb.databases.server.Account;
import io.aplomb.host.process.SystemPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The removal of a damaged end from the append-only file of a stopped server, by valkey-check-aof.
 * A power failure can leave such an end. The tool removes everything after the first damage, so it
 * is used only if that is at most the last two seconds of writes.
 */
record LogRepair(Instance instance) {
    private static final Pattern INCREMENT = Pattern.compile("(?m)^file ([\\w.]+) seq \\d+ type i");
    private static final Pattern DAMAGE = Pattern.compile("ok_up_to=(\\d{1,18}), .*diff=[1-9]");

    /** The primary writes one heartbeat each second. */
    private static final int MAX_LOST_HEARTBEATS = 2;

    /**
     * Repairs the file and keeps a copy, or returns false if the tool finds no damage that it can
     * remove.
     */
    boolean run() throws IOException, InterruptedException {
        Installation installation = instance.installation();
        String tool =
                installation
                        .server()
                        .resolveSibling(installation.product() + "-check-aof")
                        .toString();
        Path manifest = installation.data().resolve(DataDirectory.MANIFEST);
        // Given the manifest, the tool of Valkey 9.1 takes a sound base file for a damaged one.
        Optional<Path> last =
                INCREMENT
                        .matcher(installation.account().read(manifest))
                        .results()
                        .reduce((_, later) -> later)
                        .map(line -> manifest.resolveSibling(line.group(1)));
        if (last.isEmpty()) {
            return false;
        }
        Path file = last.get();
        Matcher damage = DAMAGE.matcher(shell("\"$0\" \"$1\" || true", tool, file.toString()));
        if (!damage.find()) {
            return false;
        }
        String lost =
                shell(
                        "tail -c +$(($1 + 1)) \"$0\" | grep -acF \"$2\" || true",
                        file.toString(),
                        damage.group(1),
                        Heartbeat.KEY);
        if (Long.parseLong(lost.strip()) > MAX_LOST_HEARTBEATS) {
            throw new IOException(
                    "%s is damaged before its end; use another server or a backup, or give up all later writes: %s --fix %s"
                            .formatted(file, tool, file));
        }
        Path copy = installation.data().resolve("appendonly.damaged");
        shell("cp \"$0\" \"$1\"", file.toString(), copy.toString());
        instance.installation().account().syncFile(copy);
        shell("echo y | \"$0\" --fix \"$1\"", tool, file.toString());
        instance.environment()
                .diverged(
                        "the damaged end of its append-only file was removed, and the file was saved as "
                                + copy);
        return true;
    }

    private String shell(String script, String... arguments)
            throws IOException, InterruptedException {
        Account account = instance.installation().account();
        List<String> command = new ArrayList<>(List.of("sh", "-c", script));
        command.addAll(List.of(arguments));
        return account.run(command, Map.of(), "", SystemPrograms.LONG_LIMIT);
    }
}
