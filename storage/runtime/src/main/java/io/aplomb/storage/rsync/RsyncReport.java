package io.aplomb.storage.rsync;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What one rsync has printed, with {@code --out-format=%i} and {@code --stats}. Thread-safe. */
public final class RsyncReport {

    private static final Pattern ITEM = Pattern.compile("[<>ch.][fdLDS].{9}|\\*deleting *");
    private static final Pattern FILES = Pattern.compile("Number of files: (\\d+).*");
    private static final Pattern SKIPPED =
            Pattern.compile("Deletions stopped .* \\((\\d+) skipped\\)");
    private static final Pattern ERROR = Pattern.compile("(rsync|@ERROR|ERROR).*");

    private long changes;
    private long corrupt;
    private long files;
    private long skippedDeletions;
    private String firstError = "";

    synchronized void add(String line) {
        Matcher count = FILES.matcher(line);
        Matcher skipped = SKIPPED.matcher(line);
        if (ITEM.matcher(line).matches()) {
            changes++;
            // The checksum differs, but neither the size nor the time.
            corrupt += line.startsWith(">fc..") ? 1 : 0;
        } else if (count.matches()) {
            files = Long.parseLong(count.group(1)) - 1; // without the top directory
        } else if (skipped.matches()) {
            skippedDeletions += Long.parseLong(skipped.group(1));
        } else if (firstError.isEmpty() && ERROR.matcher(line).matches()) {
            firstError = line;
        }
    }

    /** Returns the number of files and directories that were created, changed or deleted. */
    public synchronized long changes() {
        return changes;
    }

    /** Returns the number of files that only a comparison of the contents has shown to differ. */
    public synchronized long corrupt() {
        return corrupt;
    }

    /** Returns the number of files and directories of the source. */
    public synchronized long files() {
        return files;
    }

    /** Returns the number of deletions that rsync has skipped because of its limit. */
    public synchronized long skippedDeletions() {
        return skippedDeletions;
    }

    synchronized String firstError() {
        return firstError;
    }
}
