package io.aplomb.system.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.DocumentedFile;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** Runs the lab session of docs/guides/databases.md. */
@RunsClusters
class DatabaseGuideTest {
    private static final String ENGLISH = "docs/guides/databases.md";
    private static final String FRENCH = "docs/fr/bases-de-donnees.md";
    private static final long LIMIT_S = 420;

    @TempDir private Path directory;

    @TempDir(factory = BelowVar.class)
    private Path labs;

    /** A directory below /var, which each machine of a lab replaces with its own version. */
    static final class BelowVar implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test)
                throws IOException {
            return Files.createTempDirectory(Path.of("/var/tmp"), "aplomb-labs");
        }
    }

    private static List<String> examples(String page) throws IOException {
        return DocumentedFile.examples(page, "\\w+");
    }

    @Test
    void frenchPage_hasTheSameExamples() throws IOException {
        assertThat(examples(FRENCH)).isEqualTo(examples(ENGLISH));
    }

    @Test
    void labSession_worksAsDocumented() throws Exception {
        RequiredPrivileges.root();
        List.of("ip", "nsenter", "setpriv", "curl", "psql").forEach(RequiredTool::path);
        Files.createSymbolicLink(directory.resolve("aplomb"), Launcher.built());
        Path printed = directory.resolve("printed");

        try {
            for (String command :
                    examples(ENGLISH).stream()
                            .dropWhile(line -> !line.startsWith("aplomb lab up"))
                            .takeWhile(each -> !each.equals("aplomb lab down"))
                            .toList()) {
                int status = run(command, printed);
                // The guide asks for the status while a machine is off, which is a warning.
                assertThat(status)
                        .as("%s%n%s", command, Files.readString(printed))
                        .isEqualTo(command.contains("aplomb status") ? 1 : 0);
            }
        } finally {
            run("aplomb lab down", printed);
        }

        assertThat(Files.readString(printed))
                .contains(
                        "replica: true",
                        "\"role\": \"primary\"",
                        "\"role\": \"replica\"",
                        "before the failure and after")
                .containsPattern("app +db[23] +primary +serving")
                .contains("Database app accepted no writes for")
                .containsPattern("db[23] +failover")
                .containsPattern("db[23] +switchover");
    }

    /** Returns the exit status, or -1 if the command does not end. */
    private int run(String command, Path printed) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(printed.toFile()));
        builder.environment().put("PATH", directory + ":" + System.getenv("PATH"));
        builder.environment().put("APLOMB_LABS", labs.toString());
        Process process = builder.start();
        try {
            return process.waitFor(LIMIT_S, TimeUnit.SECONDS) ? process.exitValue() : -1;
        } finally {
            process.destroyForcibly();
        }
    }
}
