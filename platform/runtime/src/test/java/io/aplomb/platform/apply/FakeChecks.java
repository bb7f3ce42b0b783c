package io.aplomb.platform.apply;

import io.aplomb.platform.compile.Instance;
import java.util.Map;

/** The health checks of the balancers in a {@link FakeCluster}. */
final class FakeChecks {
    private FakeChecks() {}

    /** The command {@code ./strict} answers only its own page, and {@code ./slow} no balancer. */
    static boolean passes(Instance instance, String balancerText) {
        Map<String, String> parameters = instance.definition().parameters();
        if (!balancerText.contains("http-check send")) {
            return true;
        } else if (parameters.containsValue("./strict")) {
            return balancerText.contains(" uri " + instance.health().getPath() + " ");
        }
        return !parameters.containsValue("./slow");
    }
}
