/**
 * The lease watchdog: a small process beside the daemon that stops this machine's resources when
 * the lease expires or the daemon dies. It also feeds the hardware watchdog, and resets the machine
 * if stopping fails.
 *
 * <pre>
 *  daemon                            watchdog (separate process and session)
 *  LeaseWatchdog --commands (pipe)-> LeaseWatchdogProcess -> LeaseWatchdogCore (pure)
 *                &lt;--reports (pipe)--                      -> NetworkRemover, StepRunner
 * </pre>
 *
 * docs/internals/safety.md explains which guarantees hold and why.
 */
@NullMarked
package io.aplomb.cluster.watchdog;

import org.jspecify.annotations.NullMarked;
