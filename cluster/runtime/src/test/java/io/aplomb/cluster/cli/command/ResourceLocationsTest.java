package io.aplomb.cluster.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ResourceLocationsTest {
    @Test
    void includes_promoted_ignoresTheOtherInstances() {
        var locations =
                new ResourceLocations(
                        Map.of(
                                "promoted", new TreeSet<>(List.of("n1")),
                                "unpromoted", new TreeSet<>(List.of("n2"))));

        assertThat(locations.includes("n1", true)).isTrue();
        assertThat(locations.includes("n2", true)).isFalse();
        assertThat(locations.includes("n2", false)).isTrue();
    }

    @Test
    void includes_anyNode_needsTheRole() {
        var locations = new ResourceLocations(Map.of("unpromoted", new TreeSet<>(List.of("n2"))));

        assertThat(locations.includes("", true)).isFalse();
        assertThat(locations.includes("", false)).isTrue();
    }
}
