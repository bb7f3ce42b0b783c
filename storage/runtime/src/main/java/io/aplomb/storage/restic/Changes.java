package io.aplomb.storage.restic;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The files and directories of a snapshot that are new or differ from an earlier one. Where they
 * are too many for a command line, their directories stand for them. Not thread-safe.
 */
final class Changes {
    /** restic compares each pattern with each name in the directories that it enters. */
    static final int MAX_PATHS = 1_000;

    /** Far below the kernel's limit for the arguments of a program. */
    private static final int MAX_BYTES = 512 << 10;

    /** Each begins with a slash, and includes all below it. The top directory is the empty text. */
    private final Set<String> paths = new HashSet<>();

    private long bytes;

    /** Reads the output of {@code restic diff --json}. */
    static Changes parse(BufferedReader output) throws IOException {
        Changes changes = new Changes();
        boolean complete = false;
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            JsonObject message = message(line);
            complete = message.has("changed_files");
            if (message.has("modifier")) {
                changes.add(
                        message.get("path").getAsString(), message.get("modifier").getAsString());
            }
        }
        if (!complete) {
            throw new IOException("restic has not listed all changes");
        }
        return changes;
    }

    private static JsonObject message(String line) throws IOException {
        try {
            return line.startsWith("{")
                    ? JsonParser.parseString(line).getAsJsonObject()
                    : new JsonObject();
        } catch (JsonParseException unknown) {
            throw new IOException("restic has reported: " + line, unknown);
        }
    }

    /** The path of a directory ends with a slash, and "U" means that only attributes differ. */
    private void add(String reported, String modifier) {
        boolean isDirectory = reported.endsWith("/");
        String path = isDirectory ? reported.substring(0, reported.length() - 1) : reported;
        if (modifier.equals("-") || (isDirectory && modifier.equals("U")) || includes(path)) {
            return;
        }
        paths.add(path);
        bytes += size(path);
        while (paths.size() > MAX_PATHS || bytes > MAX_BYTES) {
            widen();
        }
    }

    private boolean includes(String path) {
        return paths.contains(path) || (!path.isEmpty() && includes(parent(path)));
    }

    /** Replaces the paths in the directory that has the most by that directory. */
    private void widen() {
        Map<String, Long> counts =
                paths.stream()
                        .collect(Collectors.groupingBy(Changes::parent, Collectors.counting()));
        String directory =
                Collections.max(
                                counts.entrySet(),
                                Map.Entry.<String, Long>comparingByValue()
                                        .thenComparingInt(each -> each.getKey().length()))
                        .getKey();
        paths.removeIf(each -> each.startsWith(directory + "/"));
        paths.add(directory);
        bytes = paths.stream().mapToLong(Changes::size).sum();
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    private static long size(String path) {
        return pattern(path).getBytes(StandardCharsets.UTF_8).length;
    }

    /** Returns restic's patterns for the changes; none if there are none. */
    List<String> patterns() {
        return paths.stream().sorted().map(Changes::pattern).toList();
    }

    /** restic reports U+FFFD for each byte of a name that is not UTF-8. */
    private static String pattern(String path) {
        return path.isEmpty() ? "/*" : Restic.literal(path).replaceAll("\uFFFD+", "*");
    }
}
