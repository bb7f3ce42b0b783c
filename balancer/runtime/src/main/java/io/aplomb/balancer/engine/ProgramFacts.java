package io.aplomb.balancer.engine;

import io.aplomb.balancer.expr.facts.ProcessFacts;
import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.host.process.LocalHost;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Process information exposed to the expressions of one configuration on one event loop. */
final class ProgramFacts implements ProcessFacts {

    private static final String HOST_NAME = LocalHost.name();

    private final ProxyConfig config;
    private final int thread;
    private final BooleanSupplier stopping;

    ProgramFacts(ProxyConfig config, int thread, BooleanSupplier stopping) {
        this.config = config;
        this.thread = thread;
        this.stopping = stopping;
    }

    @Override
    public String hostName() {
        return HOST_NAME;
    }

    @Override
    public String nodeName() {
        String node = config.global().process().node();
        return node == null ? HOST_NAME : node;
    }

    @Override
    public long pid() {
        return ProcessHandle.current().pid();
    }

    @Override
    public int processCount() {
        return 1;
    }

    @Override
    public int processNumber() {
        return 1;
    }

    @Override
    public int threadIndex() {
        return thread;
    }

    @Override
    public boolean stopping() {
        return stopping.getAsBoolean();
    }

    @Override
    public @Nullable String environment(String name) {
        String value = config.environment().get(name);
        // Inherited values are Unicode; values from setenv are already byte strings.
        return value == null ? null : ByteStrings.encodeUtf8(ByteStrings.decodeUtf8(value));
    }
}
