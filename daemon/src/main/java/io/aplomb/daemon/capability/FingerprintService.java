package io.aplomb.daemon.capability;

import com.google.protobuf.ByteString;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.ClusterVersion;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.join.KnownHosts;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ReplicatedValue;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.cluster.pki.HostIdentity;
import io.aplomb.host.time.Loop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The service that keeps the {@link KnownHosts} of the members up to date. Each member publishes
 * its own fingerprint in the cluster's state. A machine thus learns that of a member which was
 * admitted while the machine was off, or while its disk was full. Thread-safe.
 */
final class FingerprintService implements DaemonService {
    private static final Logger LOG = LoggerFactory.getLogger(FingerprintService.class);
    private static final ValueType<Published> TYPE =
            ValueType.of("fingerprint", Published::encode, Published::decode);
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /**
     * The fingerprint that a member has published.
     *
     * @param certificateId distinguishes the member from earlier machines that had its name
     */
    private record Published(String certificateId, String fingerprint) {
        ByteString encode() {
            return ByteString.copyFromUtf8(certificateId + ' ' + fingerprint);
        }

        static Published decode(ByteString bytes) {
            String[] fields = bytes.toStringUtf8().split(" ");
            if (fields.length < 2) {
                throw new IllegalArgumentException("a published fingerprint is damaged");
            }
            return new Published(fields[0], fields[1]);
        }
    }

    private final Path directory;
    private final Loop loop =
            new Loop("fingerprints", this::round, INTERVAL::toMillis)
                    .onPlatformThread()
                    .retryingAfter(INTERVAL)
                    .expectingOutages();
    private volatile Supplier<Optional<ClusterNode>> running = Optional::empty;

    /** The state of any other node may be old, and have a machine that has since been removed. */
    private volatile @Nullable ClusterNode caughtUp;

    /**
     * The values that have been stored, by member. Each is stored only once, so that it does not
     * replace the fingerprint of a successor that is joining. Belongs to the loop.
     */
    private final Map<String, Published> stored = new HashMap<>();

    /** This machine's fingerprint, once it has been read. Belongs to the loop. */
    private @Nullable String fingerprint;

    /**
     * Creates the service.
     *
     * @param directory the state directory
     */
    FingerprintService(Path directory) {
        this.directory = directory;
    }

    @Override
    public void start(DaemonContext daemon) {
        running = daemon.node();
    }

    @Override
    public void caughtUp(ClusterNode node) {
        caughtUp = node;
        loop.start();
        loop.wake();
    }

    private void round() throws IOException, InterruptedException {
        Optional<ClusterNode> node = running.get().filter(each -> each.equals(caughtUp));
        if (node.isPresent()) {
            exchange(node.get());
        }
    }

    /** Publishes this machine's fingerprint, and stores those of the members that are online. */
    void exchange(ClusterNode node) throws IOException, InterruptedException {
        ClusterState state = node.state();
        if (state.clusterVersion().number() < ClusterVersion.SHARED_STATE) {
            return;
        }
        Optional<Member> self = state.membership().find(node.self());
        if (self.isPresent()) {
            if (fingerprint == null) {
                fingerprint = HostIdentity.of(directory).fingerprint();
            }
            Published own = new Published(self.get().certificateId(), fingerprint);
            new ReplicatedValue<>(node, TYPE, node.self()).update(_ -> Optional.of(own));
        }
        for (Member member : state.membership().members()) {
            Optional<Published> value = published(state, member);
            if (value.isPresent()
                    && !member.name().equals(node.self())
                    && state.isUp(member.name())) {
                store(member.name(), value.get());
            }
        }
    }

    private static Optional<Published> published(ClusterState state, Member member) {
        return TYPE.read(state, member.name())
                .filter(value -> value.certificateId().equals(member.certificateId()));
    }

    private void store(String member, Published value) throws IOException {
        if (value.equals(stored.get(member))) {
            return;
        }
        KnownHosts known = new KnownHosts(directory);
        if (!known.fingerprint(member).equals(Optional.of(value.fingerprint()))) {
            known.add(member, value.fingerprint());
            LOG.info("stored the fingerprint that {} has published", member);
        }
        stored.put(member, value);
    }

    @Override
    public void close() {
        loop.stop();
    }
}
