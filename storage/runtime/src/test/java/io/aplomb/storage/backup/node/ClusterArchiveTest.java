package io.aplomb.storage.backup.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.FormerSecrets;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ClusterArchiveTest {
    @Test
    void valueThatAwaitedItsRollout_isSetAside_andTheOneInUseGetsTheName() {
        Map<String, String> secrets = Map.of("key", "new", FormerSecrets.copyName("key", 7), "old");
        ClusterArchive archive = new ClusterArchive("", Map.of(), secrets, Map.of("key", 8L), "");

        assertThat(archive.withValuesInUse(Map.of("key", "old")).secrets())
                .isEqualTo(Map.of("key", "old", "aplomb-kept.8.key", "new"));
    }

    @Test
    void formerValueOfASecret_getsANameThatNoRolloutRemoves() {
        Map<String, String> secrets =
                Map.of("former", "new", FormerSecrets.copyName("former", 7), "old");

        assertThat(
                        new ClusterArchive("", Map.of(), secrets, Map.of(), "")
                                .withValuesInUse(Map.of())
                                .secrets())
                .isEqualTo(Map.of("former", "new", "aplomb-kept.7.former", "old"));
    }
}
