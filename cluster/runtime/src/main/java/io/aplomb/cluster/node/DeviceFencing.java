package io.aplomb.cluster.node;

import io.aplomb.cluster.agent.AgentResult;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.FencingRecord;
import io.aplomb.cluster.fence.FenceConfiguration;
import io.aplomb.cluster.fenceagent.FenceAgents;
import io.aplomb.cluster.fenceagent.Fencer;
import io.aplomb.cluster.fenceagent.FencerRegistry;
import io.aplomb.cluster.rules.RuleInput;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * Fencing through the configured devices, using the fence agents installed on this machine.
 * Thread-safe.
 */
final class DeviceFencing implements NodeFencing {

    private final String self;
    private final Fencer fencer;
    private final FencerRegistry registry;

    /** Creates an instance for the named node. */
    DeviceFencing(String self, FenceAgents agents) {
        this.self = self;
        this.fencer = new Fencer(self, agents, RandomGenerator.getDefault());
        this.registry = new FencerRegistry(fencer);
    }

    @Override
    public void configuration(ClusterState state) {
        RuleInput now = RuleInput.at(OffsetDateTime.now(ZoneId.systemDefault()));
        fencer.configure(FenceConfiguration.of(state.cib(), now, self));
    }

    @Override
    public CompletableFuture<FencingRecord> fence(
            String target, String action, long timeoutMs, long delayMs) {
        return fencer.fence(
                target, action, Duration.ofMillis(timeoutMs), Duration.ofMillis(delayMs));
    }

    @Override
    public void confirm(String target) {
        fencer.confirm(target);
    }

    @Override
    public AgentResult register(
            String name, String agent, Map<String, String> parameters, long timeoutMs)
            throws InterruptedException {
        return registry.register(name, agent, parameters, timeoutMs);
    }

    @Override
    public void unregister(String name) {
        registry.unregister(name);
    }

    @Override
    public boolean isRegistered(String name) {
        return registry.isRegistered(name);
    }

    @Override
    public AgentResult monitor(String name, long timeoutMs) throws InterruptedException {
        return registry.monitor(name, timeoutMs);
    }

    @Override
    public void close() {
        fencer.close();
    }
}
