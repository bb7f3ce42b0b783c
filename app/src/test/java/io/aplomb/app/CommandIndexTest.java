package io.aplomb.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.command.Command;
import io.aplomb.base.command.CommandTable;
import io.aplomb.testkit.GoldenFiles;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Generates docs/reference/commands.md from the help. */
class CommandIndexTest {
    private static final String HEAD =
            """
            # Commands

            This index is generated from the help. `aplomb COMMAND --help` gives the options of a command or a subcommand, and an example.
            The subcommands that come from `pcs` have [their own page](pcs.md).

            | command | purpose | subcommands |
            |---|---|---|
            """;

    @Test
    void page_isThatOfTheHelp() throws IOException {
        String index =
                AdviceParser.NAMES.stream()
                        .filter(Commands::isListed)
                        .sorted()
                        .map(CommandIndexTest::row)
                        .collect(Collectors.joining("", HEAD, ""));
        Path page = ProjectDirectory.root().resolve("docs/reference/commands.md");
        if (GoldenFiles.isRecording()) {
            Files.writeString(page, index);
        }
        assertThat(Files.readString(page))
                .as("APLOMB_GOLDEN_RECORD=true rewrites the page")
                .isEqualTo(index);
    }

    private static String row(String name) {
        return "| `%s` | %s | %s |\n".formatted(name, Commands.summary(name), subcommands(name));
    }

    private static String subcommands(String name) {
        if (!CommandTable.has(name)) {
            return "";
        }
        return CommandTable.get(name).subcommands().stream()
                .filter(command -> !command.is(Command.Trait.HIDDEN))
                .map(command -> "`" + command.name() + "`")
                .collect(Collectors.joining(", "));
    }
}
