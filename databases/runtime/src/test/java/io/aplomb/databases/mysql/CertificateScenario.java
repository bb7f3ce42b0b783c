package io.aplomb.databases.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.cluster.pki.ClusterAuthority;
import io.aplomb.cluster.pki.ClusterIdentity;
import io.aplomb.cluster.pki.NodeSubject;
import io.aplomb.host.security.Pem;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What a replica does when the server at the primary's address has another key than before. */
record CertificateScenario(EngineScenarios set, TestNode primary, TestNode replica) {
    private static final String TLS_ERROR = "2026";

    void run() throws Exception {
        TestNode.Daemon truthful = primary.daemon;
        try {
            Optional<String> former = truthful.certificate();
            renew(primary);
            renew(replica);
            primary.daemon = () -> former;
            checkImpostorIsRefused();

            primary.daemon = truthful;
            checkNothingIsKept();
            checkReplication();
            checkOwnCertificate();

            primary.daemon =
                    () -> {
                        throw new IOException("the daemon is restarting");
                    };
            checkReplication();

            // The daemon has the previous release.
            primary.daemon = Optional::empty;
            renew(primary);
            checkReplication();
        } finally {
            primary.daemon = truthful;
            replica.verifies = true;
        }
    }

    /** Neither a switchover nor a connection during an upgrade writes a file. */
    private void checkNothingIsKept() throws Exception {
        Installation installation = Installation.find(replica);
        Path file = installation.sibling("aplomb-tls").resolve(primary.node() + ".pem");
        Files.delete(file);
        Upstream upstream = Upstream.of(new Instance(replica, installation), primary.node());
        upstream.connectWithoutWriting().close();
        replica.verifies = false;
        upstream.connect().close();
        replica.verifies = true;
        assertThat(file).doesNotExist();
    }

    /** MariaDB cannot change ssl_cert while it runs, so the file gets the other contents. */
    private void checkOwnCertificate() throws Exception {
        ClusterAuthority root = ClusterAuthority.create("own", Instant.now());
        ClusterIdentity own =
                root.identity(
                        new NodeSubject("own", "server", UUID.randomUUID()),
                        List.of(),
                        Instant.now());
        String issued = Pem.of(own.key()) + Pem.of(own.certificate());
        Instance instance = new Instance(primary, Installation.find(primary));
        try (Session session = primary.administrator()) {
            if (instance.dialect() instanceof MariadbDialect) {
                present(instance, session, issued);
                assertThatThrownBy(primary.server()::presentedCertificate)
                        .hasMessageContaining("without its root certificate");
                present(instance, session, issued + Pem.of(root.certificate()));
                checkReplication();
            } else {
                // MySQL itself refuses a certificate whose root is not in ssl_ca.
                Path file = primary.data().resolve("own-root.pem");
                instance.installation().account().write(file, Pem.of(root.certificate()));
                session.execute("SET GLOBAL ssl_ca = " + Session.literal(file.toString()));
                present(instance, session, issued);
                checkReplication();
            }
            checkOtherRootIsRefused(instance, session);
        }
    }

    private void checkOtherRootIsRefused(Instance instance, Session session) throws Exception {
        Optional<String> chain = primary.daemon.certificate();
        TestNode.Daemon truthful = primary.daemon;
        primary.daemon = () -> chain;
        if (instance.dialect() instanceof MysqlDialect) {
            session.execute("SET GLOBAL ssl_ca = NULL");
        }
        renew(primary);
        checkImpostorIsRefused();
        primary.daemon = truthful;
        checkReplication();
    }

    private static void present(Instance instance, Session session, String pem) throws Exception {
        instance.installation().account().write(Path.of(session.text("@@ssl_cert")), pem);
        session.execute(instance.dialect().reloadTls());
    }

    private static void renew(TestNode node) throws Exception {
        node.renewCertificate();
        assertThat(node.presents(node.certificate())).isFalse();
        node.server().reloadCertificate();
        assertThat(node.presents(node.certificate())).isTrue();
    }

    private void checkImpostorIsRefused() throws Exception {
        Instance instance = new Instance(replica, Installation.find(replica));
        Dialect dialect = instance.dialect();
        try (Session session = replica.administrator()) {
            session.execute(
                    dialect.spell("STOP REPLICA IO_THREAD"),
                    dialect.spell("START REPLICA IO_THREAD"));
            Polling.await(
                    "the refusal",
                    () -> dialect.status(session).get("Last_IO_Errno").equals(TLS_ERROR),
                    () -> "");
            assertThat(dialect.status(session).isReceiving()).isFalse();
        }
        assertThatThrownBy(replica.server()::checkClone).hasStackTraceContaining("SSLHandshake");
        try (Session session = primary.administrator()) {
            Upstream upstream = Upstream.of(instance, primary.node());
            assertThatThrownBy(() -> new Rebuild(instance).replaceData(upstream, session))
                    .hasStackTraceContaining("SSL");
        }
    }

    private void checkReplication() throws Exception {
        set.follow(replica, true);
        set.write();
        try (Session session = primary.administrator()) {
            String count = "SELECT COUNT(*) FROM app.t";
            EngineScenarios.awaitValue(replica, count, session.text(count));
        }
    }
}
