package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.OperationResult.Status;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The parameters with which the resources of this node have started. An agent finds its resource by
 * them, so a stop or a demotion needs them after the configuration has changed. Thread-safe.
 *
 * <p>A stop that fails is not repeated with the new parameters: it could succeed without finding
 * the resource, which would then run twice. A probe replaces the parameters, so an administrator
 * who has corrected them gets them used with {@code resource cleanup}.
 */
final class StartParameters {
    /** The prefix of the parameters that describe an operation, and not the resource. */
    private static final String META = "CRM_meta_";

    private final Map<String, AgentCall> byResource = new LinkedHashMap<>();

    /** Returns a call with the parameters that its agent must get. */
    synchronized AgentCall adjusted(AgentCall call) {
        AgentCall started = byResource.get(call.resource());
        if (!(call.operation().equals("stop") || call.operation().equals("demote"))
                || started == null
                || !started.agent().equals(call.agent())) {
            return call;
        }
        Map<String, String> parameters = new LinkedHashMap<>(started.parameters());
        parameters.keySet().removeIf(name -> name.startsWith(META));
        call.parameters().entrySet().stream()
                .filter(each -> each.getKey().startsWith(META))
                .forEach(each -> parameters.put(each.getKey(), each.getValue()));
        return new AgentCall(
                call.resource(), call.agent(), call.operation(), call.timeoutMs(), parameters);
    }

    /** Records a start before it runs, since one that fails may leave a part of the resource. */
    synchronized void before(AgentCall call) {
        if (call.operation().equals("start") || call.operation().equals("migrate_from")) {
            byResource.put(call.resource(), call);
        }
    }

    /** Updates the parameters from the result of a finished operation. */
    synchronized void after(AgentCall call, AgentResult result, boolean probe) {
        if (result.status() != Status.DONE) {
            return;
        }
        boolean succeeded = result.rc() == Ocf.SUCCESS;
        if (probe ? result.rc() == Ocf.NOT_RUNNING : succeeded && call.operation().equals("stop")) {
            byResource.remove(call.resource());
        } else if (probe || (succeeded && call.operation().startsWith("reload"))) {
            byResource.put(call.resource(), call);
        }
    }

    /** Restores what {@link #saved} has returned in an earlier daemon. */
    synchronized void adopt(List<AgentCall> saved) {
        saved.forEach(each -> byResource.put(each.resource(), each));
    }

    synchronized List<AgentCall> saved() {
        return List.copyOf(byResource.values());
    }
}
