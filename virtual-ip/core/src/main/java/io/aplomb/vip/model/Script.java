package io.aplomb.vip.model;

import io.aplomb.base.Check;
import io.aplomb.base.SourcePosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Command that is executed directly, without a shell.
 *
 * @param command the program followed by its arguments; a program name without a slash is searched
 *     in PATH
 * @param user null if no user is configured for the script or globally
 */
public record Script(List<String> command, @Nullable ScriptUser user, SourcePosition position) {

    public Script {
        command = List.copyOf(command);
        Check.argument(!command.isEmpty(), "a script requires a program");
    }

    public String program() {
        return command.getFirst();
    }

    /** Returns the command line as one string, for messages. */
    public String text() {
        return String.join(" ", command);
    }
}
