package io.aplomb.storage.restic;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.aplomb.storage.program.RawNames;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The files that {@code restic backup --json} has left out, according to its standard error. restic
 * exits with the same status whether they have vanished or cannot be read. Immutable.
 *
 * @param startedAtMs when the backup of the directory began
 */
record SkippedFiles(Path directory, long startedAtMs) {
    /** ENOENT, ENOTDIR, ELOOP and ESTALE: the file or a parent has been removed or replaced. */
    private static final Set<Integer> GONE_ERRNOS = Set.of(2, 20, 40, 116);

    private static final Pattern GONE_MESSAGE =
            Pattern.compile(
                    "(no such file or directory|not a directory|too many levels of symbolic links|stale (NFS )?file handle|changed type, refusing to archive)$");

    /** The file is in the backup. */
    private static final String STORED_AGAIN = "storing the file again";

    /**
     * Returns the number of files that have vanished.
     *
     * @throws IOException if another file was left out, or if restic does not say which
     */
    long countVanished(BufferedReader errors) throws IOException {
        long vanished = 0;
        boolean explained = false;
        for (String line = errors.readLine(); line != null; line = errors.readLine()) {
            Optional<JsonObject> report = parse(line);
            if (report.isEmpty()) {
                continue;
            }
            explained = true;
            JsonObject error = report.get().getAsJsonObject("error");
            String item = text(report.get(), "item");
            // The scan only estimates the size.
            if (text(report.get(), "during").equals("scan")
                    || text(error, "message").endsWith(STORED_AGAIN)) {
                continue;
            }
            if (!hasVanished(error, item)) {
                String reason =
                        error.has("Err")
                                ? "%s failed with errno %s"
                                        .formatted(text(error, "Op"), error.get("Err"))
                                : text(error, "message");
                throw new IOException(
                        "cannot read %s in %s%s"
                                .formatted(item, directory, reason.isEmpty() ? "" : ": " + reason)
                                .replaceAll("\\p{Cntrl}", "?"));
            }
            vanished++;
        }
        if (!explained) {
            throw new IOException("restic could not read every file in " + directory);
        }
        return vanished;
    }

    private static Optional<JsonObject> parse(String line) throws IOException {
        int start = line.indexOf("{\"message_type\":\"error\"");
        try {
            return start < 0
                    ? Optional.empty()
                    : Optional.of(JsonParser.parseString(line.substring(start)).getAsJsonObject());
        } catch (JsonParseException unknown) {
            throw new IOException("restic has reported: " + line, unknown);
        }
    }

    private static String text(JsonObject object, String name) {
        JsonElement value = object.get(name);
        return value != null && value.isJsonPrimitive() ? value.getAsString() : "";
    }

    /**
     * Returns whether restic's error means that the file no longer exists. Older versions print an
     * errno or nothing at all, and newer ones a message.
     */
    private boolean hasVanished(JsonObject error, String item) {
        if (text(error, "Err").matches("\\d{1,4}")) {
            return GONE_ERRNOS.contains(error.get("Err").getAsInt());
        }
        if (error.has("message")) {
            return GONE_MESSAGE.matcher(text(error, "message")).find();
        }
        // restic replaces the bytes of a name that are not UTF-8, so that file cannot be examined.
        return !item.isEmpty()
                && item.indexOf('\uFFFD') < 0
                && isMissingOrNew(
                        RawNames.resolve(directory, item.getBytes(StandardCharsets.UTF_8)));
    }

    private boolean isMissingOrNew(Path file) {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                            .creationTime()
                            .toMillis()
                    >= startedAtMs;
        } catch (NoSuchFileException _) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
