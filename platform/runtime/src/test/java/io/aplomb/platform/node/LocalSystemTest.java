package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.platform.compile.Requirement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalSystemTest {
    @Test
    void present_signsOfDaemons_areOnlyTheKnownOne() throws Exception {
        assertThat(LocalSystem.present(List.of(Requirement.DAEMON, "aplomb:later")))
                .containsExactly(Requirement.DAEMON);
    }

    @Test
    void present_versionsOfALanguage_areThoseUpToThatOfItsProgram() throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/bin/python3")), "no Python");

        assertThat(
                        LocalSystem.present(
                                List.of("python3>=3", "python3>=3.9", "python3>=3.100", "sh>=0")))
                .containsExactly("python3>=3", "python3>=3.9");
    }

    @Test
    void createRootDirectory_concurrently_succeedsForAll(@TempDir Path directory) throws Exception {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (int round = 0; round < 20; round++) {
                Path wanted = directory.resolve(round + "/a/b/c");
                Callable<Boolean> create =
                        () -> {
                            LocalSystem.createRootDirectory(wanted);
                            return Files.isDirectory(wanted);
                        };
                for (Future<Boolean> each : threads.invokeAll(Collections.nCopies(8, create))) {
                    assertThat(each.get()).isTrue();
                }
            }
        }
    }

    /** Each Debian system has a package that provides {@code awk}, and none of that name. */
    @Test
    void present_packages_areThoseThatAreInstalledOrProvided() throws Exception {
        assumeTrue(Files.exists(Path.of("/etc/debian_version")), "this is not Debian");

        assertThat(
                        LocalSystem.present(
                                List.of(
                                        "package:dpkg",
                                        "package:dpk",
                                        "package:pkg",
                                        "package:d.kg",
                                        "package:installed",
                                        "package:awk")))
                .containsExactly("package:dpkg", "package:awk");
    }
}
