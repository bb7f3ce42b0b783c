package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Build;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Task;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the compiled builds of an application with dependencies, as another account than root. */
@SystemTest
class SharedDependenciesTest {
    private static final String FILE =
            """
            name: shop
            machines: {n1: 192.0.2.11, n2: 192.0.2.12}
            entry: {address: 192.0.2.100}
            applications:
              web:
                on: [n1, n2]
                user: nobody
                files: web
                dependencies: {run: sh install, inputs: [install], keep: [modules, vendor/env]}
                build: sh build
                scratch: modules/tmp
                command: sh start
            """;

    /** The two packages have files of the same size and time, as some package managers do. */
    private static final String INSTALL =
            """
            mkdir -p modules/a modules/b modules/tmp vendor/env/bin
            echo one >modules/a/file; echo two >modules/b/file; echo tmp >modules/tmp/file
            touch -d 1985-10-26 modules/*/file
            ln -s a/file modules/link
            echo cached >CACHE/file; ln CACHE/file modules/cached
            echo "$PWD" >vendor/env/bin/tool
            """;

    private static final String CONTENTS = "cd modules; cat a/file b/file link cached";
    private static final String ORIGINAL = "one two one cached";

    @TempDir private Path directory;
    private Path root;
    private Releases releases;
    private Path original;
    private int versions;

    @BeforeEach
    void createApplication() throws Exception {
        RequiredPrivileges.root();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        root = directory.resolve("releases");
        releases = new Releases(root, Runnable::run);
        Path cache = directory.resolve("cache");
        SystemAccount.named("nobody").createDirectory(cache, "rwx------");
        Files.writeString(directory.resolve("platform.yaml"), FILE);
        Files.writeString(
                Files.createDirectory(directory.resolve("web")).resolve("install"),
                INSTALL.replace("CACHE", cache.toString()));
        original = run(relocated(upload("").builds().getFirst()));
    }

    /** Stores and compiles a new version, which has a script as its build. */
    private Desired upload(String script) throws Exception {
        Files.writeString(
                directory.resolve("web/build"), "set -e # %d\n".formatted(++versions) + script);
        Source source = Source.read(directory.resolve("platform.yaml").toString());
        Desired desired = source.compile(source.contents().main());
        for (Artifact artifact : Objects.requireNonNull(desired.artifacts().get("n1"))) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            source.archive(artifact).whole().writeTo(bytes);
            releases.receive(artifact.digest(), new ByteArrayInputStream(bytes.toByteArray()));
        }
        return desired;
    }

    private Build prepare(String script) throws Exception {
        return relocated(upload(script).builds().getLast());
    }

    private Build relocated(Build build) {
        Map<String, String> parameters = new HashMap<>(build.task().parameters());
        parameters.replaceAll((_, text) -> text.replace(Artifact.RELEASES, root.toString()));
        return new Build(build.machines(), build.result(), new Task("web", Build.TASK, parameters));
    }

    private Path run(Build build) throws Exception {
        Path top = Path.of(build.task().parameter("directory"));
        releases.beginBuild(build);
        asNobody(top, build.task().parameter("command"));
        releases.endBuild(build);
        return top;
    }

    private Path build(String script) throws Exception {
        return run(prepare(script));
    }

    private static String asNobody(Path in, String script) throws Exception {
        List<String> command = new ArrayList<>(SystemAccount.named("nobody").commandPrefix());
        command.addAll(List.of("/bin/sh", "-c", "cd \"$0\" || exit; " + script, in.toString()));
        return String.join(
                " ", SystemPrograms.run(command.toArray(String[]::new)).lines().toList());
    }

    private boolean isShared(Path release, String name) throws IOException {
        return Files.isSameFile(release.resolve(name), original.resolve(name));
    }

    @Test
    void releases_shareTheOriginal_andTheNextBuildNeedsNoCopy() throws Exception {
        String record = "stat -c '%i %w %U' modules/a/file modules/cached >copies";
        Path first = build(record);
        Path second = build(record);

        assertThat(second.resolve("copies"))
                .hasSameTextualContentAs(first.resolve("copies"))
                .content()
                .contains("nobody");
        for (Path release : List.of(first, second)) {
            assertThat(isShared(release, "modules/a/file")).isTrue();
            assertThat(isShared(release, "modules/cached")).isTrue();
            assertThat(asNobody(release, "cat vendor/env/bin/tool")).isEqualTo(release.toString());
        }
        releases.prune(Set.of(String.valueOf(root.relativize(second).getName(0))));
        assertThat(asNobody(second, CONTENTS)).isEqualTo(ORIGINAL);
        assertThat(root.toFile().list()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo new >a/file; touch -r b/file a/file = new two new cached",
                "echo more >>cached = one two one cached more",
                "mv a c; mv b a; mv c b = two one two cached",
                "mv a/file c; mv b/file a; mv c b/file = two one two cached",
                "rm -r a; ln -s b a = two two two cached",
                "cd ..; mv modules old; cp -a old modules; echo new >modules/b/file = one new one cached"
            })
    void build_thatChangesItsDependencies_changesNoOtherRelease(String row) throws Exception {
        String[] parts = row.split(" = ", -1);
        Path earlier = build("");

        Path changed = build("cd modules; " + parts[0]);
        Path later = build("");

        assertThat(asNobody(changed, CONTENTS)).isEqualTo(parts[1]);
        for (Path other : List.of(earlier, later, original)) {
            assertThat(asNobody(other, CONTENTS)).isEqualTo(ORIGINAL);
        }
        assertThat(isShared(later, "modules/a/file")).isTrue();
    }

    @Test
    void account_reachesNoSharedFile_andKeepsItsScratch() throws Exception {
        Path release = build("");

        asNobody(directory, "echo changed >>cache/file");
        String attempts =
                "for f in modules/a/file modules/cached modules/tmp/file %1$s/modules/a/file %1$s/../.dependencies/modules/a/file;"
                        + " do chmod u+w $f; (echo >>$f) && echo $f; done 2>/dev/null; true";

        assertThat(original.resolveSibling(".dependencies/modules/a/file")).exists();
        assertThat(asNobody(release, attempts.formatted(original))).isEqualTo("modules/tmp/file");
        assertThat(asNobody(release, CONTENTS)).isEqualTo(ORIGINAL);
        assertThat(original.resolve("modules/tmp/file")).hasContent("tmp");
    }

    @Test
    void failedBuild_leavesNothingToTheNext() throws Exception {
        build("");
        assertThatIOException().isThrownBy(() -> build("echo new >modules/a/file; false"));

        assertThat(asNobody(build(""), CONTENTS)).isEqualTo(ORIGINAL);
        releases.prune(Set.of());
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void dependencies_thatAnEarlierVersionHasLeftToTheAccount_areCopied() throws Exception {
        Build build = prepare("");
        SystemPrograms.run("chown", "-hR", "nobody", original.toString());

        Path release = run(build);

        asNobody(original, "echo new >modules/a/file");
        assertThat(asNobody(release, CONTENTS)).isEqualTo(ORIGINAL);
    }
}
