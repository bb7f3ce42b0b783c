package io.aplomb.host.file;

import io.aplomb.api.platform.ActionOutcome;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The validation of a configuration text whose author may not read this machine's files. The text
 * can name any file, and parsers quote what they reject, so the report is restricted:
 *
 * <ul>
 *   <li>A diagnostic in another file is reduced to its position.
 *   <li>If a file was read that not every user may read, all messages are withheld, because a
 *       variable can carry its content to any line.
 * </ul>
 *
 * <p>All files together may take {@link NamedFiles#MAX_BYTES} and ten seconds. Their names are
 * logged. The parser must read them with {@link NamedFiles#read}, on the calling thread.
 */
public final class ConfigurationCheck {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.files");
    private static final ScopedValue<ConfigurationCheck> CURRENT = ScopedValue.newInstance();
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Keeps the log line short when a wildcard matches a whole directory. */
    private static final int MAX_LOGGED_FILES = 20;

    /** The start of a rendered {@link io.aplomb.base.Diagnostic}: file, position and severity. */
    private static final Pattern DIAGNOSTIC =
            Pattern.compile("([^\\n]+?)(?::\\d+){0,2}: (error|warning|advice|notice): ");

    /** Further lines of a diagnostic are indented. */
    private static final Pattern BETWEEN_DIAGNOSTICS = Pattern.compile("\\n(?! )");

    private static final String PRIVATE_FILE_NOTE =
            "The messages are withheld, because the text makes the parser read a file that not"
                    + " every user may read. Check the configuration on the machine to see them."
                    + " A file that is new to the configuration, such as a key, must be readable by"
                    + " the account of the running process.";

    private final Set<Path> documents;
    private final Set<Path> otherFiles = new LinkedHashSet<>();
    private final long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
    private int remainingBytes = NamedFiles.MAX_BYTES;
    private boolean readPrivateFile;

    private ConfigurationCheck(Collection<Path> documents) {
        this.documents =
                documents.stream().map(ConfigurationCheck::absolute).collect(Collectors.toSet());
    }

    /**
     * Runs a validation and restricts its report.
     *
     * @param documents the files that the author may read, including the one being checked
     * @param validation returns rendered diagnostics, separated by line feeds
     */
    public static ActionOutcome run(
            Collection<Path> documents, Supplier<ActionOutcome> validation) {
        ConfigurationCheck check = new ConfigurationCheck(documents);
        ActionOutcome outcome = ScopedValue.where(CURRENT, check).call(validation::get);
        if (check.otherFiles.isEmpty()) {
            return outcome;
        }
        LOG.info(
                "a check of {} named {} other files: {}",
                documents,
                check.otherFiles.size(),
                check.otherFiles.stream().limit(MAX_LOGGED_FILES).toList());
        return new ActionOutcome(outcome.done(), check.restrict(outcome.text()));
    }

    /** Returns whether the calling thread is running a check. */
    public static boolean isRunning() {
        return CURRENT.isBound();
    }

    static ConfigurationCheck current() {
        return CURRENT.get();
    }

    byte[] read(Path file) throws IOException {
        boolean other = !documents.contains(absolute(file));
        // The name may have come from a private file.
        if (other && !readPrivateFile) {
            otherFiles.add(file);
        }
        try {
            NamedFiles.Content content = readWithinLimits(file);
            readPrivateFile |= other && !content.worldReadable();
            return content.bytes();
        } catch (AccessDeniedException denied) {
            // The caller may fall back on a copy that root read for it.
            readPrivateFile |= other;
            throw denied;
        }
    }

    byte[] readPublic(Path file) throws IOException {
        NamedFiles.Content content = readWithinLimits(file);
        if (!content.worldReadable()) {
            throw new AccessDeniedException(file.toString());
        }
        return content.bytes();
    }

    private NamedFiles.Content readWithinLimits(Path file) throws IOException {
        Duration left = Duration.ofNanos(deadlineNs - System.nanoTime());
        if (!left.isPositive()) {
            throw NamedFiles.refusal(file, "the check takes too long");
        }
        NamedFiles.Content content = NamedFiles.read(file, remainingBytes, left);
        remainingBytes -= content.bytes().length;
        return content;
    }

    private String restrict(String report) {
        if (report.isBlank()) {
            return report;
        }
        List<String> kept = new ArrayList<>();
        BETWEEN_DIAGNOSTICS
                .splitAsStream(report)
                .forEach(diagnostic -> restrictOne(diagnostic).ifPresent(kept::add));
        if (readPrivateFile) {
            kept.add(PRIVATE_FILE_NOTE);
        }
        return String.join("\n", kept);
    }

    private Optional<String> restrictOne(String diagnostic) {
        Matcher start = DIAGNOSTIC.matcher(diagnostic);
        if (!start.lookingAt()) {
            return readPrivateFile ? Optional.empty() : Optional.of(diagnostic);
        }
        boolean inDocument = isDocument(start.group(1));
        if (readPrivateFile) {
            return inDocument ? Optional.of(start.group() + "withheld") : Optional.empty();
        }
        return Optional.of(
                inDocument ? diagnostic : start.group() + "withheld, since it is in another file");
    }

    private boolean isDocument(String name) {
        return name.indexOf('\0') < 0 && documents.contains(absolute(Path.of(name)));
    }

    /** Not normalized: after a symbolic link, {@code ..} can lead anywhere. */
    private static Path absolute(Path file) {
        return file.toAbsolutePath();
    }
}
