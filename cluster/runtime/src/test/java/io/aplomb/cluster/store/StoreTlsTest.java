package io.aplomb.cluster.store;

import static io.aplomb.cluster.store.StoreCluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.pki.ClusterAuthority;
import io.aplomb.cluster.pki.ClusterIdentity;
import io.aplomb.cluster.pki.ClusterTls;
import io.aplomb.cluster.pki.NodeSubject;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.SlowTest;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("the stores of all tests have the same IDs, which Ratis registers for the whole JVM")
class StoreTlsTest {
    private static final NodeSubject NODE = new NodeSubject("test", "n1", UUID.randomUUID());

    private static StoreTls tls(ClusterAuthority authority) throws Exception {
        ClusterIdentity identity = authority.identity(NODE, List.of(), Instant.now());
        return tls(identity, identity::certificate);
    }

    private static StoreTls tls(ClusterIdentity identity, Supplier<X509Certificate> current)
            throws Exception {
        return new StoreTls(
                identity.key(),
                current,
                identity.authority(),
                ClusterTls.trustManager(identity, _ -> true, InstantSource.system()),
                _ -> true);
    }

    private static StoreCluster cluster(Path root, ClusterAuthority authority) throws Exception {
        return new StoreCluster(root, tls(authority), StoreCluster.STEADY);
    }

    @Test
    @SlowTest
    void nodesOfOneAuthority_canConnect(@TempDir Path root) throws Exception {
        ClusterAuthority authority = ClusterAuthority.create("test", Instant.now());
        try (StoreCluster cluster = cluster(root, authority)) {
            List<StoreNode> nodes = new ArrayList<>();
            for (int i = 1; i <= 3; i++) {
                nodes.add(cluster.add("n" + i, "a", Member.ORDINARY));
            }
            cluster.bootstrap(nodes);
            for (StoreNode node : nodes) {
                get(node.submit(node.name() + "=1"));
            }
            cluster.settle();
        }
    }

    @Test
    @SlowTest
    void formerMember_cannotCommit_onConnectionsThatAreStillOpen(@TempDir Path root)
            throws Exception {
        StoreTls valid = tls(ClusterAuthority.create("test", Instant.now()));
        AtomicBoolean member = new AtomicBoolean(true);
        AtomicInteger refusals = new AtomicInteger();
        StoreTls tls =
                new StoreTls(
                        valid.key(),
                        valid.current(),
                        valid.authority(),
                        valid.trusted(),
                        _ -> member.get() || refusals.incrementAndGet() < 0);
        try (StoreCluster cluster = new StoreCluster(root, tls, StoreCluster.QUICK)) {
            List<StoreNode> nodes =
                    List.of(
                            cluster.add("n1", "a", Member.ORDINARY),
                            cluster.add("n2", "a", Member.ORDINARY));
            cluster.bootstrap(nodes);
            get(nodes.getFirst().submit("before=1"));

            member.set(false);

            var after = nodes.getFirst().submit("after=1");
            Polling.await("the nodes retry", () -> refusals.get() > 20, refusals::toString);
            assertThat(after.state()).isNotEqualTo(Future.State.SUCCESS);
        }
    }

    @Test
    void renewedCertificate_isUsedFromTheNextHandshake() throws Exception {
        Instant now = Instant.now();
        ClusterAuthority authority = ClusterAuthority.create("test", now);
        ClusterIdentity first = authority.identity(NODE, List.of(), now);
        AtomicReference<X509Certificate> current = new AtomicReference<>(first.certificate());
        StoreKeyManager key = new StoreKeyManager(tls(first, current::get));
        assertThat(key.getCertificateChain("node")[0]).isEqualTo(first.certificate());

        X509Certificate next =
                authority.issue(NODE, first.certificate().getPublicKey(), List.of(), now);
        current.set(next);
        assertThat(key.getCertificateChain("node")[0]).isEqualTo(next);
    }
}
