package io.aplomb.cluster.store;

import io.aplomb.cluster.pki.NodeSubject;
import io.aplomb.cluster.store.ratis.GatedGrpc;
import io.aplomb.cluster.store.ratis.RequestAuthorization;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * Ratis configuration. Its defaults suit large logs in large heaps; these values suit a small log
 * with low latency.
 */
final class RaftSettings {
    /** Maximum size of a compressed command, including its envelope. */
    static final int ENTRY_BYTES_MAX = 1 << 20;

    /** Timeout of an administrative request, including the time for new members to catch up. */
    static final TimeDuration ADMIN_TIMEOUT = TimeDuration.valueOf(20, TimeUnit.SECONDS);

    private static final SizeInBytes ENTRY_MAX = SizeInBytes.valueOf(ENTRY_BYTES_MAX);

    private RaftSettings() {}

    static RaftProperties properties(Path directory, InetSocketAddress bind, StoreTimings timings) {
        RaftProperties to = new RaftProperties();
        RaftConfigKeys.Rpc.setType(to, new GatedGrpc());
        RaftServerConfigKeys.setStorageDir(to, List.of(directory.toFile()));
        rpc(to, bind);
        elections(to, timings);
        log(to);
        snapshots(to);
        return to;
    }

    private static void rpc(RaftProperties to, InetSocketAddress bind) {
        GrpcConfigKeys.Server.setHost(to, bind.getHostString());
        GrpcConfigKeys.Server.setPort(to, bind.getPort());
        GrpcConfigKeys.setUseEpoll(to, false); // its native library is not in the jar
        // Dedicated event loops take two seconds each to shut down, so use gRPC's, which are shared
        // by the
        // process.
        GrpcConfigKeys.Server.setBossGroupSize(to, 0);
        GrpcConfigKeys.Server.setWorkerGroupSize(to, 0);
        GrpcConfigKeys.Client.setWorkerGroupSize(to, 0);
        GrpcConfigKeys.setFlowControlWindow(to, SizeInBytes.valueOf("256KB"));
        GrpcConfigKeys.setMessageSizeMax(to, SizeInBytes.valueOf("8MB"));
        RaftClientConfigKeys.Rpc.setRequestTimeout(to, ADMIN_TIMEOUT);
    }

    private static void elections(RaftProperties to, StoreTimings timings) {
        TimeDuration min = millis(timings.electionMin().toMillis());
        TimeDuration max = millis(timings.electionMax().toMillis());
        RaftServerConfigKeys.Rpc.setTimeoutMin(to, min);
        RaftServerConfigKeys.Rpc.setTimeoutMax(to, max);
        // These also limit the wait for votes, so they must not be shorter. Elections starts the
        // first election early.
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(to, min);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(to, max);
        RaftServerConfigKeys.Rpc.setRequestTimeout(to, millis(1000));
        RaftServerConfigKeys.Rpc.setSlownessTimeout(to, min);
        RaftServerConfigKeys.LeaderElection.setPreVote(to, true);
        // The default of ten seconds would keep a briefly partitioned leader out of elections for
        // too long. A leader also steps down after a pause of this length.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(to, max);
        RaftServerConfigKeys.Notification.setNoLeaderTimeout(to, millis(2000));
        // With less than ten seconds, adding a node fails if its machine is busy.
        RaftServerConfigKeys.setStagingTimeout(to, millis(10_000));
        // After a long pause (VM migration, SIGSTOP), step down instead of shutting down.
        RaftServerConfigKeys.setCloseThreshold(to, TimeDuration.valueOf(3650, TimeUnit.DAYS));
        // Needed by CommitIndexPropagator. ReadBarriers explains why it is not used for reads.
        RaftServerConfigKeys.Read.setOption(to, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        // ClientSessions handles duplicates
        RaftServerConfigKeys.RetryCache.setExpiryTime(to, millis(5000));
    }

    private static void log(RaftProperties to) {
        RaftServerConfigKeys.Log.setSegmentSizeMax(to, SizeInBytes.valueOf("1MB"));
        RaftServerConfigKeys.Log.setPreallocatedSize(to, SizeInBytes.valueOf("256KB"));
        RaftServerConfigKeys.Log.setWriteBufferSize(
                to, SizeInBytes.valueOf(ENTRY_BYTES_MAX + 4096));
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(to, ENTRY_MAX);
        // The default backs off to five seconds, which would delay a returning node.
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(to, "10ms,10, 200ms,1000");
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(to, SizeInBytes.valueOf("1MB"));
        RaftServerConfigKeys.Log.setQueueByteLimit(to, SizeInBytes.valueOf("4MB"));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(to, 2);
        RaftServerConfigKeys.Log.setLogMetadataEnabled(to, false);
        // GatedGrpc keeps appends in order. In Ratis's own future chain, one failure fails all
        // later appends until a restart.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(to, false);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(to, true);
        RaftServerConfigKeys.Log.setPurgeGap(to, 128);
        // LogCheck has repaired what is safe to repair. Any remaining damage must stop Ratis.
        RaftServerConfigKeys.Log.setCorruptionPolicy(
                to, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
        RaftServerConfigKeys.Write.setByteLimit(to, SizeInBytes.valueOf("8MB"));
    }

    private static void snapshots(RaftProperties to) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(to, true);
        // A restarted daemon replays up to this many entries, and must do so within daemon-timeout
        // even on an overloaded machine.
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(to, 200);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(to, 2);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(
                to, false); // keeps shutdown fast; the log has all entries
    }

    static Parameters parameters(StoreSettings settings) {
        Parameters parameters = new Parameters();
        StoreTls tls = settings.tls();
        if (tls != null) {
            GrpcTlsConfig config =
                    GrpcTlsConfig.newBuilder()
                            .setKeyManager(new StoreKeyManager(tls))
                            .setTrustManager(tls.trusted())
                            .setMutualTls(true)
                            .setSslProvider(SslProvider.JDK)
                            .setProtocols("TLSv1.3")
                            .build();
            GrpcConfigKeys.TLS.setConf(parameters, config);
            RequestAuthorization.install(parameters, peer -> permission(tls, peer));
        }
        return parameters;
    }

    private static BooleanSupplier permission(StoreTls tls, X509Certificate peer) {
        try {
            NodeSubject subject = NodeSubject.of(peer);
            return () -> tls.authorized().test(subject);
        } catch (CertificateException notANode) {
            return () -> false;
        }
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
