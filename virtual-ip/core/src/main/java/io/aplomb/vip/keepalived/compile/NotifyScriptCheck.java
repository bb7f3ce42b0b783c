package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Diagnostics;
import io.aplomb.vip.keepalived.KeepalivedFiles;
import io.aplomb.vip.keepalived.compile.NotifyDraft.Trigger;
import io.aplomb.vip.model.Script;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Check for shell scripts that read more arguments than they receive. {@code notify} appends four
 * arguments, but {@code notify_master} and the other state scripts append none. A script written
 * for the former finds {@code $3} empty when run as the latter, and does nothing.
 */
final class NotifyScriptCheck {

    /** Larger scripts are not inspected. */
    private static final int MAX_SCRIPT_BYTES = 256 * 1024;

    private static final int APPENDED_BY_NOTIFY = 4;
    private static final Pattern SHELL = Pattern.compile("\\A#!.*sh\\b");

    /** Matches comments and single-quoted text, in which the shell expands no parameters. */
    private static final Pattern NO_CODE = Pattern.compile("(?m)(^|\\s)#.*$|'[^'\\n]*'");

    private static final Pattern PARAMETER = Pattern.compile("\\$(?:([1-9])|\\{([1-9])[}:%#-])");

    private final KeepalivedFiles files;
    private final Diagnostics diagnostics;

    NotifyScriptCheck(KeepalivedFiles files, Diagnostics diagnostics) {
        this.files = files;
        this.diagnostics = diagnostics;
    }

    /**
     * Checks the scripts of an instance or sync group.
     *
     * @param type the first argument that {@code notify} passes: INSTANCE or GROUP
     */
    void check(String type, String name, Map<Trigger, Script> scripts) {
        scripts.forEach((trigger, script) -> check(type, name, trigger, script));
    }

    private void check(String type, String name, Trigger trigger, Script script) {
        int configured = script.command().size() - 1;
        int passed = trigger == Trigger.NOTIFY ? configured + APPENDED_BY_NOTIFY : configured;
        int read = highestParameter(script.program());
        if (read <= passed) {
            return;
        }
        String arguments = passed == 1 ? "1 argument" : passed + " arguments";
        diagnostics.warning(
                script.position(),
                0,
                "%s reads $%d but gets %s from %s: the parameter will be empty"
                        .formatted(script.program(), read, arguments, trigger.keyword()),
                advice(type, name, trigger, script));
    }

    private static String advice(String type, String name, Trigger trigger, Script script) {
        String program = script.program();
        if (trigger == Trigger.NOTIFY) {
            return "notify appends %s, the name, the state and the priority".formatted(type);
        }
        String state =
                script.command().size() > 1
                        ? script.command().getLast()
                        : trigger.keyword().replaceFirst("notify_", "").toUpperCase(Locale.ROOT);
        return "write %s \"%s %s %s %s\", or notify %s once for all states, in capitals"
                .formatted(trigger.keyword(), program, type, name, state, program);
    }

    /**
     * Returns the highest positional parameter that a shell script uses, or 0 for other programs.
     */
    private int highestParameter(String program) {
        if (!program.startsWith("/")
                || !(files.read(program) instanceof KeepalivedFiles.Content.Data content)
                || content.bytes().length() > MAX_SCRIPT_BYTES) {
            return 0;
        }
        String text = new String(content.bytes().toArray(), StandardCharsets.ISO_8859_1);
        if (!SHELL.matcher(text).find()) {
            return 0;
        }
        return PARAMETER
                .matcher(NO_CODE.matcher(text).replaceAll(" "))
                .results()
                .mapToInt(NotifyScriptCheck::number)
                .max()
                .orElse(0);
    }

    private static int number(MatchResult found) {
        return Integer.parseInt(found.group(1) == null ? found.group(2) : found.group(1));
    }
}
