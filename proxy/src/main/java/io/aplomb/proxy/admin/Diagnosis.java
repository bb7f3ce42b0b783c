package io.aplomb.proxy.admin;

import io.aplomb.proxy.net.Loop;
import io.aplomb.proxy.trace.Traces;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What the commands for finding faults reach.
 *
 * @param log takes a line to the targets of the global section
 */
public record Diagnosis(Traces traces, Consumer<String> log, Supplier<List<Loop>> loops) {}
