package io.aplomb.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.linux.Landlock.Access;
import io.aplomb.linux.Landlock.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LandlockTest {
    @TempDir private Path directory;

    @Test
    void restrictThread_limitsThatThreadToTheRules() throws IOException {
        assumeTrue(Landlock.isAvailable(), "needs Landlock");
        Path readable = Files.writeString(directory.resolve("readable"), "a");
        Path hidden = Files.writeString(directory.resolve("hidden"), "b");
        Path own = Files.createDirectory(directory.resolve("own"));
        List<Rule> rules =
                List.of(
                        new Rule(readable, Access.READ),
                        new Rule(own, Access.MODIFY),
                        new Rule(directory.resolve("missing"), Access.READ));
        List<PlatformThread.Task<?>> attempts =
                List.of(
                        () -> Files.readString(readable),
                        () ->
                                Files.move(
                                        Files.writeString(own.resolve("draft"), "c"),
                                        own.resolve("file")),
                        () -> Files.writeString(readable, "d"),
                        () -> Files.readString(hidden));
        List<Boolean> allowed = new ArrayList<>();

        // Loads the classes, which a confined thread could not read.
        attempts.forEach(LandlockTest::isAllowed);
        Files.delete(own.resolve("file"));
        PlatformThread.call(
                "confined",
                () -> {
                    ProcessFlags.forbidNewPrivileges();
                    Landlock.restrictThread(rules);
                    attempts.forEach(attempt -> allowed.add(isAllowed(attempt)));
                    return true;
                });

        assertThat(allowed).containsExactly(true, true, false, false);
        assertThat(hidden).hasContent("b");
    }

    private static boolean isAllowed(PlatformThread.Task<?> attempt) {
        try {
            attempt.run();
            return true;
        } catch (IOException denied) {
            return false;
        }
    }
}
