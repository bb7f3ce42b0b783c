package io.aplomb.cluster.fenceagent;

import io.aplomb.cluster.agent.AgentResult;
import io.aplomb.cluster.agent.AgentResult.Output;
import io.aplomb.cluster.agent.FenceRegistry;
import io.aplomb.cluster.controller.OperationResult.Status;
import io.aplomb.cluster.fence.FenceAgentResult;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

/**
 * Adapter from the executor's {@link FenceRegistry} to the {@link Fencer}. Starting a device
 * registers it and then monitors it. Thread-safe.
 */
public final class FencerRegistry implements FenceRegistry {

    private static final int SUCCESS = 0;
    private static final int FAILED = 1;

    private final Fencer fencer;
    private final Set<String> names = ConcurrentHashMap.newKeySet();

    public FencerRegistry(Fencer fencer) {
        this.fencer = fencer;
    }

    @Override
    public AgentResult register(
            String name, String agent, Map<String, String> parameters, long timeoutMs)
            throws InterruptedException {
        fencer.register(name, agent, parameters);
        AgentResult result = monitor(name, timeoutMs);
        if (result.status() == Status.DONE && result.rc() == SUCCESS) {
            names.add(name);
        } else {
            fencer.unregister(name);
        }
        return result;
    }

    @Override
    public void unregister(String name) {
        names.remove(name);
        fencer.unregister(name);
    }

    @Override
    public boolean isRegistered(String name) {
        return names.contains(name);
    }

    @Override
    public AgentResult monitor(String name, long timeoutMs) throws InterruptedException {
        CompletableFuture<FenceAgentResult> future =
                fencer.monitor(name, Duration.ofMillis(timeoutMs));
        try {
            return toAgentResult(future.get());
        } catch (CancellationException | ExecutionException ended) {
            return AgentResult.failed("the fencer has stopped");
        }
    }

    private static AgentResult toAgentResult(FenceAgentResult fenceResult) {
        if (fenceResult.status() == FenceAgents.NO_SUCH_PROGRAM) {
            return AgentResult.notInstalled(fenceResult.reason());
        }
        if (fenceResult.timedOut()) {
            return new AgentResult(FAILED, Status.TIMEOUT, fenceResult.text(), Output.NONE);
        }
        return fenceResult.succeeded()
                ? AgentResult.of(SUCCESS)
                : AgentResult.of(FAILED, fenceResult.text());
    }
}
