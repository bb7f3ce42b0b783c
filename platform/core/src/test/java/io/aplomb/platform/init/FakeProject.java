package io.aplomb.platform.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostics;
import io.aplomb.platform.file.PlatformReader;
import io.aplomb.platform.model.Platform;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The files of a project, by path. */
record FakeProject(Map<String, String> texts) implements ProjectFiles {
    private static final Answers ANSWERS =
            new Answers(
                    Map.of("n1", "192.0.2.1"),
                    "192.0.2.100",
                    "none",
                    new Site(true, List.of("shop.example")),
                    List.of("alerts: none", "backups: none"));

    /** Returns the platform file, which must be valid. */
    static String file(Inferred inferred) {
        var _ = platform(inferred);
        return ANSWERS.file("shop", inferred);
    }

    static Platform platform(Inferred inferred) {
        Diagnostics errors = new Diagnostics();
        var read =
                PlatformReader.read(
                        "platform.yaml", ANSWERS.file("shop", inferred), _ -> true, errors);
        assertThat(errors.render()).isEmpty();
        return read.orElseThrow().main();
    }

    @Override
    public Optional<String> text(String path) {
        return Optional.ofNullable(texts.get(path));
    }

    @Override
    public boolean isFile(String path) {
        return texts.containsKey(path.replaceFirst("^\\./", ""));
    }

    @Override
    public List<String> list(String directory) {
        return texts.keySet().stream()
                .filter(path -> path.startsWith(directory))
                .map(path -> path.substring(directory.length()).split("/", 2)[0])
                .distinct()
                .sorted()
                .toList();
    }
}
