package io.aplomb.platform.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostics;
import io.aplomb.platform.model.Platform;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PinnedImagesTest {
    private static final String DIGEST = "sha256:" + "a".repeat(64);
    private static final String FILE =
            """
            name: shop # 🛒
            machines: {n1: 192.0.2.1}
            entry: {external: true}
            applications:
              a: {image: &image "registry.example/shop:1", path: /a}
              b: {image: *image, path: /b}
            """;

    private static Platform read(String text) {
        return PlatformReader.read("platform.yaml", text, _ -> true, new Diagnostics())
                .orElseThrow()
                .main();
    }

    @Test
    void digest_isKeptUntilTheTagChanges() {
        Platform applied = read(new PinnedImages(Map.of("a", DIGEST, "b", DIGEST)).addedTo(FILE));

        assertThat(PinnedImages.tagged(read(FILE))).containsOnlyKeys("a", "b");
        assertThat(PinnedImages.tagged(applied)).isEmpty();
        assertThat(PinnedImages.kept(applied, read(FILE)).digests())
                .isEqualTo(Map.of("a", DIGEST, "b", DIGEST));
        assertThat(PinnedImages.kept(applied, read(FILE.replace("shop:1", "shop:2"))).digests())
                .isEmpty();
    }
}
