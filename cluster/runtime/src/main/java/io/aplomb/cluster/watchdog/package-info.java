/**
 * The lease watchdog: a small process that outlives the daemon. It exchanges heartbeats with the
 * other nodes, maintains this node's lease, and stops the resources when the lease ends. It also
 * feeds the hardware watchdog, and resets the machine if stopping fails.
 *
 * <pre>
 *  daemon                           watchdog (separate process and session)
 *  LeaseWatchdog &lt;--Unix socket--&gt; LeaseWatchdogProcess -&gt; HeartbeatService -&gt; LeaseKeeper (pure)
 *   WatchdogOutbox                                       -&gt; LeaseWatchdogCore, StopRound (pure)
 *   WatchdogSupervisor                                   -&gt; MachineActions, StepRunner
 * </pre>
 *
 * docs/internals/safety.md explains which guarantees hold and why.
 */
@NullMarked
package io.aplomb.cluster.watchdog;

import org.jspecify.annotations.NullMarked;
