package io.aplomb.balancer.admin;

import io.aplomb.balancer.transport.Loop;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Dependencies of the debugging commands.
 *
 * @param debugCommands counts the {@code debug dev} commands that have run
 */
public record DebugContext(Supplier<List<Loop>> loops, LongAdder debugCommands) {}
