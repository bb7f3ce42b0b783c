package io.aplomb.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.cluster.controller.Command;
import io.aplomb.daemon.machine.FakeNode;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BalancerAttributeTest {
    private final FakeNode node = new FakeNode();
    private boolean serves;
    private final BalancerAttribute attribute =
            new BalancerAttribute(() -> Optional.of(node), () -> serves);

    private boolean isPublishedAt(long nowMs) throws Exception {
        attribute.publish(nowMs);
        return node.state().transientAttribute("node1", ProxyStatus.NODE_ATTRIBUTE) != null;
    }

    @Test
    void attribute_appearsWithTheBalancer_andOutlastsOnlyItsRestart() throws Exception {
        assertThat(isPublishedAt(0)).isFalse();
        serves = true;
        assertThat(isPublishedAt(1_000)).isTrue();
        serves = false;
        assertThat(isPublishedAt(30_000)).isTrue();
        assertThat(isPublishedAt(32_000)).isFalse();
    }

    @Test
    void nodeThatYields_losesTheAttributeAtOnce_untilThatEnds() throws Exception {
        serves = true;
        assertThat(isPublishedAt(0)).isTrue();
        node.apply(new Command.SetAttribute("node1", ProxyStatus.YIELD_ATTRIBUTE, "true"));
        assertThat(isPublishedAt(500)).isFalse();
        node.apply(new Command.SetAttribute("node1", ProxyStatus.YIELD_ATTRIBUTE, null));
        assertThat(isPublishedAt(1_000)).isTrue();
    }

    @Test
    void nodeThatReturns_hasNoAttributeUntilItsBalancerServes() throws Exception {
        serves = true;
        assertThat(isPublishedAt(0)).isTrue();

        serves = false;
        node.apply(new Command.NodeUp("node1", "after the boot", Map.of(), 0));
        assertThat(isPublishedAt(1_000)).isFalse();
        serves = true;
        assertThat(isPublishedAt(2_000)).isTrue();
    }
}
