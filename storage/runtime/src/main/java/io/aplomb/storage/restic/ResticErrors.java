package io.aplomb.storage.restic;

import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The interpretation of the text that restic writes to its standard error. Thread-safe. */
final class ResticErrors {
    /** The parts of errors that show that a command which writes could not load something. */
    private static final Pattern DAMAGE =
            Pattern.compile(
                    "(?<!Save\\()<(data|tree|index|snapshot)/|ciphertext|invalid data|not found in repository");

    /** The parts of errors that show that an extraction has failed because of its target. */
    private static final Pattern TARGET_PROBLEM =
            Pattern.compile("no space left|quota exceeded|not permitted|not supported|read-only");

    /** The line with which restic announces that it will repeat a request. */
    private static final Pattern RETRY =
            Pattern.compile("returned error, retrying after \\S+: (.{1,400})");

    private ResticErrors() {}

    /**
     * Returns whether a failure of restic suggests a damaged repository. Damage has too many
     * symptoms to list, so an extraction that fails is enough.
     */
    static boolean suggestsDamage(List<String> command, int status, String errors) {
        boolean extracts = command.contains("restore") || command.contains("dump");
        return DAMAGE.matcher(errors).find()
                || (extracts && status == 1 && !TARGET_PROBLEM.matcher(errors).find());
    }

    /** Returns the error of a request, if restic's last line says that it will repeat that. */
    static Optional<String> repeated(String errors) {
        return withoutLogins(errors)
                .lines()
                .reduce((_, last) -> last)
                .map(RETRY::matcher)
                .filter(Matcher::find)
                .map(retry -> retry.group(1));
    }

    /**
     * Returns an exception with a program's last errors, without logins and the stack traces of Go.
     */
    static IOException failure(String name, int status, String errors) {
        Optional<String> repeated = repeated(errors);
        if (status == ProcessRunner.Result.TIMED_OUT && repeated.isPresent()) {
            return new IOException(name + " has timed out: " + repeated.get());
        }
        return SystemPrograms.failure(
                name,
                status,
                withoutLogins(errors).replaceAll("(?m)^(\\t.*|[\\w./]+\\.[\\w.()*]+)$", ""));
    }

    private static String withoutLogins(String errors) {
        return errors.replaceAll("://[^/\\s]*@", "://");
    }
}
