package io.aplomb.balancer.admin;

import io.aplomb.balancer.observability.trace.Traces;
import io.aplomb.balancer.transport.Loop;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Dependencies of the debugging commands.
 *
 * @param log sends a line to the log targets of the global section
 * @param debugCommands counts the {@code debug dev} commands that have run
 */
public record DebugContext(
        Traces traces, Consumer<String> log, Supplier<List<Loop>> loops, LongAdder debugCommands) {}
