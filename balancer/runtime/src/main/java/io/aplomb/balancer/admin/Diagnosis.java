package io.aplomb.balancer.admin;

import io.aplomb.balancer.observability.trace.Traces;
import io.aplomb.balancer.transport.Loop;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What the commands for finding faults reach.
 *
 * @param log takes a line to the targets of the global section
 * @param debugCommands counts the {@code debug dev} commands that were run
 */
public record Diagnosis(
        Traces traces, Consumer<String> log, Supplier<List<Loop>> loops, LongAdder debugCommands) {}
