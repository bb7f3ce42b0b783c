package io.aplomb.platform.compile;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The shell scripts among the resources of this package. */
final class ShellScripts {
    private ShellScripts() {}

    static String text(String name) {
        try (InputStream in =
                Objects.requireNonNull(ShellScripts.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Returns the command that runs a script with the shell that its first line names. */
    static List<String> command(String name, List<String> arguments) {
        String text = text(name);
        String shell = text.substring("#!".length(), text.indexOf('\n'));
        return Stream.concat(Stream.of(shell, "-c", text, name), arguments.stream()).toList();
    }
}
