package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseConfiguration;
import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.lease.LeasePhase;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.lease.LeaseTiming;
import io.aplomb.cluster.lease.Suspicion;
import io.aplomb.cluster.watchdog.proto.HeartbeatProto;
import io.aplomb.cluster.watchdog.proto.WatchdogProto;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Converts the records of the lease protocol to and from protobuf. Enum constants have the same
 * names on both sides, and an unknown one causes an {@link IllegalArgumentException}.
 */
final class LeaseCodec {

    private LeaseCodec() {}

    static <A, B> Map<String, B> mapValues(Map<String, A> map, Function<A, B> convert) {
        Map<String, B> converted = new HashMap<>();
        map.forEach((key, value) -> converted.put(key, convert.apply(value)));
        return converted;
    }

    static HeartbeatProto.Phase toProto(LeasePhase phase) {
        return switch (phase) {
            case NONE -> HeartbeatProto.Phase.NONE;
            case ACTIVE -> HeartbeatProto.Phase.ACTIVE;
            case RELEASING -> HeartbeatProto.Phase.RELEASING;
            case EXPIRED -> HeartbeatProto.Phase.EXPIRED;
            case STOPPED -> HeartbeatProto.Phase.STOPPED;
        };
    }

    static LeasePhase fromProto(HeartbeatProto.Phase phase) {
        return LeasePhase.valueOf(phase.name());
    }

    static WatchdogProto.Policy toProto(LeaseExpiryPolicy policy) {
        return switch (policy) {
            case STOP -> WatchdogProto.Policy.STOP;
            case FREEZE -> WatchdogProto.Policy.FREEZE;
            case DEMOTE -> WatchdogProto.Policy.DEMOTE;
            case SUICIDE -> WatchdogProto.Policy.SUICIDE;
        };
    }

    static LeaseExpiryPolicy fromProto(WatchdogProto.Policy policy) {
        return LeaseExpiryPolicy.valueOf(policy.name());
    }

    static HeartbeatProto.Suspicion toProto(Suspicion suspicion) {
        return HeartbeatProto.Suspicion.newBuilder()
                .setSession(suspicion.session())
                .setLevel(
                        switch (suspicion.level()) {
                            case SUSPECT -> HeartbeatProto.Suspicion.Level.SUSPECT;
                            case SILENT -> HeartbeatProto.Suspicion.Level.SILENT;
                            case EXPIRED -> HeartbeatProto.Suspicion.Level.EXPIRED;
                            case STOPPED -> HeartbeatProto.Suspicion.Level.STOPPED;
                        })
                .build();
    }

    static Suspicion fromProto(HeartbeatProto.Suspicion suspicion) {
        return new Suspicion(
                suspicion.getSession(), Suspicion.Level.valueOf(suspicion.getLevel().name()));
    }

    static WatchdogProto.LeaseConfiguration toProto(LeaseConfiguration configuration) {
        LeaseTiming timing = configuration.timing();
        return WatchdogProto.LeaseConfiguration.newBuilder()
                .setId(configuration.id())
                .setOwnSession(configuration.ownSession())
                .addAllVoters(configuration.voters())
                .putAllSessions(mapValues(configuration.sessions(), LeaseCodec::toProto))
                .setHeartbeatMs(timing.heartbeatMs())
                .setSilenceMs(timing.silenceMs())
                .setLeaseMs(timing.leaseMs())
                .setDaemonTimeoutMs(timing.daemonTimeoutMs())
                .setPolicy(toProto(configuration.policy()))
                .addAllUnguarded(configuration.unguarded())
                .build();
    }

    private static WatchdogProto.LeaseConfiguration.Session toProto(
            LeaseConfiguration.Session session) {
        return WatchdogProto.LeaseConfiguration.Session.newBuilder()
                .setId(session.id())
                .setRevocation(session.revocation())
                .build();
    }

    static LeaseConfiguration fromProto(WatchdogProto.LeaseConfiguration configuration) {
        return new LeaseConfiguration(
                configuration.getId(),
                configuration.getOwnSession(),
                Set.copyOf(configuration.getVotersList()),
                mapValues(
                        configuration.getSessionsMap(),
                        each -> new LeaseConfiguration.Session(each.getId(), each.getRevocation())),
                new LeaseTiming(
                        configuration.getHeartbeatMs(),
                        configuration.getSilenceMs(),
                        configuration.getLeaseMs(),
                        configuration.getDaemonTimeoutMs()),
                fromProto(configuration.getPolicy()),
                Set.copyOf(configuration.getUnguardedList()));
    }

    static WatchdogProto.OwnLease toProto(LeaseStatus.OwnLease own) {
        return WatchdogProto.OwnLease.newBuilder()
                .setSession(own.session())
                .setPhase(toProto(own.phase()))
                .setHeld(own.held())
                .setUntilNs(own.untilNs())
                .setReason(own.reason())
                .build();
    }

    static LeaseStatus.OwnLease fromProto(WatchdogProto.OwnLease own) {
        return new LeaseStatus.OwnLease(
                own.getSession(),
                fromProto(own.getPhase()),
                own.getHeld(),
                own.getUntilNs(),
                own.getReason());
    }

    static WatchdogProto.LeaseStatus toProto(LeaseStatus status) {
        return WatchdogProto.LeaseStatus.newBuilder()
                .setConfigurationId(status.configurationId())
                .setFormerVoters(status.formerVoters())
                .setOwn(toProto(status.own()))
                .putAllVerdicts(mapValues(status.verdicts(), LeaseCodec::toProto))
                .putAllRevocations(mapValues(status.revocations(), LeaseCodec::toProto))
                .putAllPeers(mapValues(status.peers(), LeaseCodec::toProto))
                .build();
    }

    private static WatchdogProto.LeaseStatus.Revocation toProto(LeaseStatus.Revocation revocation) {
        return WatchdogProto.LeaseStatus.Revocation.newBuilder()
                .setSession(revocation.session())
                .setNumber(revocation.number())
                .setRemainingMs(revocation.remainingMs())
                .build();
    }

    private static WatchdogProto.LeaseStatus.Peer toProto(LeaseStatus.Peer peer) {
        return WatchdogProto.LeaseStatus.Peer.newBuilder()
                .setHeard(peer.heard())
                .setSilentMs(peer.silentMs())
                .setLongestGapMs(peer.longestGapMs())
                .build();
    }

    static LeaseStatus fromProto(WatchdogProto.LeaseStatus status) {
        return new LeaseStatus(
                status.getConfigurationId(),
                status.getFormerVoters(),
                fromProto(status.getOwn()),
                mapValues(status.getVerdictsMap(), LeaseCodec::fromProto),
                mapValues(
                        status.getRevocationsMap(),
                        each ->
                                new LeaseStatus.Revocation(
                                        each.getSession(),
                                        each.getNumber(),
                                        each.getRemainingMs())),
                mapValues(
                        status.getPeersMap(),
                        each ->
                                new LeaseStatus.Peer(
                                        each.getHeard(),
                                        each.getSilentMs(),
                                        each.getLongestGapMs())));
    }
}
