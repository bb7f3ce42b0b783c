package io.aplomb.cluster.pcs;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Warns about settings that allow a resource to run twice. */
final class SafetyWarnings {

    private static final String FENCING = "stonith-enabled";
    private static final String POLICY = "no-quorum-policy";
    private static final Set<String> FALSE = Set.of("false", "off", "no", "n", "0");

    private SafetyWarnings() {}

    /**
     * Warns if the configuration no longer protects against split-brain.
     *
     * @param touched the properties that the command set or removed
     */
    static void warn(Collection<String> touched, Invocation call) {
        Map<String, String> properties = PropertyCommands.configured(call.cib());
        boolean relevant = touched.contains(FENCING) || touched.contains(POLICY);
        if (!relevant || !isUnsafe(properties)) {
            return;
        }
        int nodes = NodeNames.ofCluster(call.cib()).size();
        String nodesText =
                switch (nodes) {
                    case 0, 1 -> "nodes";
                    case 2 -> "two nodes";
                    default -> nodes + " nodes";
                };
        List.of(
                        "DANGER: nothing keeps a resource from running twice now. Fencing is"
                                + " off (stonith-enabled=false) and nodes continue without a majority"
                                + " (no-quorum-policy=ignore): when the "
                                + nodesText
                                + " lose contact with each other, each runs everything, and data is lost.",
                        "Safer, with any third small machine as a witness: 'aplomb quorum witness"
                                + " add NAME', then 'aplomb property set no-quorum-policy=stop'.",
                        "Safer, with a device that switches nodes off: 'aplomb stonith create NAME"
                                + " fence_...', then 'aplomb property set stonith-enabled=true'.")
                .forEach(call.reports()::warning);
    }

    private static boolean isUnsafe(Map<String, String> properties) {
        String fencing = properties.getOrDefault(FENCING, "true").toLowerCase(Locale.ROOT);
        return FALSE.contains(fencing)
                && properties.getOrDefault(POLICY, "stop").equalsIgnoreCase("ignore");
    }
}
