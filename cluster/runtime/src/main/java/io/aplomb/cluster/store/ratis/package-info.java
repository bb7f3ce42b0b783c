/**
 * All code that depends on the internals of Apache Ratis. It depends on no other package of the
 * cluster.
 *
 * <p>Written for Ratis 3.3.0. On an upgrade, run {@code RatisInternalsTest}, and check these
 * assumptions against the new source:
 *
 * <ul>
 *   <li>{@code GatedGrpc}: the gRPC service passes all entries and snapshots to the {@code
 *       RaftServer} that it was created with. Remove the gate once Ratis itself orders snapshot
 *       installation after pending appends, and the check of the addressee once Ratis has one.
 *   <li>{@code SegmentFile}: the names, header, framing and checksum of log segments.
 *   <li>{@code GroupFiles}: the directory layout, the formats of {@code raft-meta} and {@code
 *       raft-meta.conf}, and the names of snapshots. The new version must also read the files that
 *       the old one wrote.
 *   <li>{@code SnapshotStateMachine}: the classes in {@code statemachine.impl}, and the life cycle
 *       states that Ratis expects around a snapshot installation. Ratis calls {@code pause} when a
 *       received snapshot is complete, and only logs a failure to write {@code raft-meta.conf}.
 *   <li>{@code EarlyElection}: the private methods that it calls, that the division is the server's
 *       monitor, and that a follower without a leader grants pre-votes.
 *   <li>{@code LeaderChecks}: the private methods that it calls, which may run on any thread that
 *       holds the monitor.
 *   <li>{@code PromptAppender}: the appender asks for the time to its next heartbeat after every
 *       reply.
 *   <li>{@code VoteRequests}: the channel field of the gRPC client, and that only the log appender
 *       needs the transport's own class.
 *   <li>{@code ListenerTimer}: the class of the timer thread, and that a listener does not need it.
 *       Remove this once Ratis promotes a listener without waiting under its monitor.
 *   <li>{@code ListenerVote}: the private methods that set the role, and that a vote holds the
 *       monitor. Remove this once a listener of Ratis votes when it is asked.
 *   <li>{@code InterruptedAdmission}: the private members that it uses, and that a new leader
 *       creates the appenders of the voters before it reads the listeners.
 *   <li>{@code TruncatedConfigurations}: the private methods that it calls. Remove this once Ratis
 *       truncates its log before it adopts new configurations.
 *   <li>{@code CacheEviction}: the field of the log that holds that thread. Remove this once Ratis
 *       closes its log without waiting under the lock.
 *   <li>{@code org.apache.ratis.util.AtomicFileOutputStream}, which this module replaces: its
 *       callers write small files, and use only the members that the replacement has. Remove it
 *       once the original keeps the old file after a failed write, and syncs the directory.
 *   <li>{@code RatisProcess}: {@code ExitUtils} is the only way in which Ratis exits the process or
 *       replaces the uncaught exception handler. The fields of the shaded Netty's {@code
 *       BouncyCastleUtil}.
 * </ul>
 */
@NullMarked
package io.aplomb.cluster.store.ratis;

import org.jspecify.annotations.NullMarked;
