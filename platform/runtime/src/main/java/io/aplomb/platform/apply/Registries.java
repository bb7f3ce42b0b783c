package io.aplomb.platform.apply;

import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.platform.file.PinnedImages;
import io.aplomb.platform.model.LabPart;
import io.aplomb.platform.model.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The resolution of the tags of images, with Skopeo on this machine. */
public final class Registries {
    private static final int LIMIT_S = 120;
    private static final int OUTPUT_BYTES = 16 << 10;

    /** The variables of an application that also tell Podman how to reach its registry. */
    private static final String SETTINGS = "REGISTRY_AUTH_FILE|(?i:https?_proxy|no_proxy)";

    private Registries() {}

    /** Returns a copy of a file in which each image has a digest. */
    public static Source resolved(Source source) throws IOException, InterruptedException {
        // In such a lab, only the builds reach a registry.
        if (Files.exists(Path.of(LabPart.NETWORK.marker()))) {
            return source;
        }
        Map<String, String> digests = new HashMap<>();
        for (Map.Entry<String, Program.Image> each :
                PinnedImages.tagged(source.contents().main()).entrySet()) {
            digests.put(each.getKey(), digest(each.getValue()));
        }
        return source.withText(new PinnedImages(digests).addedTo(source.parsed().text()));
    }

    private static String digest(Program.Image image) throws IOException, InterruptedException {
        Map<String, String> variables = new HashMap<>(image.environment());
        variables.keySet().removeIf(name -> !name.matches(SETTINGS));
        variables.put("PATH", SystemPrograms.SEARCH_PATH);
        List<String> command = new ArrayList<>(List.of("env", "skopeo"));
        // Unlike Podman, Skopeo does not read this variable.
        Optional.ofNullable(image.environment().get("CONTAINERS_REGISTRIES_CONF"))
                .ifPresent(path -> command.add("--registries-conf=" + path));
        command.addAll(
                List.of(
                        "inspect",
                        "--no-tags",
                        "--format",
                        "{{.Digest}}",
                        "docker://" + image.source()));
        ProcessRunner.Result result =
                new ProcessRunner(command)
                        .environment(variables)
                        .captureMerged(OUTPUT_BYTES)
                        .run(LIMIT_S, TimeUnit.SECONDS);
        return result.output()
                .lines()
                .filter(line -> result.status() == 0 && line.matches("sha256:[0-9a-f]{64}"))
                .findFirst()
                .orElseThrow(() ->
                        new IOException(
                                "the package skopeo of this machine cannot find the digest of %s: %s"
                                        .formatted(image.source(), result.output().strip())));
    }
}
