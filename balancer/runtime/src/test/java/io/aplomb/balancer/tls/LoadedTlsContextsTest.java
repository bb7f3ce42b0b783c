package io.aplomb.balancer.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.ConnectOptions;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.ListenOptions;
import io.aplomb.balancer.model.SendProxy;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.model.ServerCheck;
import io.aplomb.balancer.model.SocketAccess;
import io.aplomb.balancer.model.TlsClient;
import io.aplomb.balancer.model.TlsServer;
import io.aplomb.balancer.transport.TlsContexts;
import io.aplomb.base.SourcePosition;
import io.aplomb.host.security.Pem;
import io.aplomb.testkit.ProjectDirectory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Runs real in-memory handshakes between the proxy's client and server contexts. */
final class LoadedTlsContextsTest {

    private static final SourcePosition LINE = new SourcePosition("test.cfg", 7, 5);
    private static final int ROUNDS = 50;

    @Test
    void serverName_ofSecondCertificate_choosesIt() throws Exception {
        TlsSessionFacts client = handshake(server(false), trusting("ca.pem"), "other.example.test");
        assertThat(subject(client)).isEqualTo("other.example.test");
    }

    @Test
    void serverName_underWildcard_choosesItsCertificate() throws Exception {
        TlsSessionFacts client = handshake(server(false), trusting("ca.pem"), "a.wild.test");
        assertThat(subject(client)).isEqualTo("www.example.test");
    }

    @Test
    void serverName_unknown_getsTheFirstCertificate() throws Exception {
        TlsSessionFacts client = handshake(server(false), unverified(), "nobody.test");
        assertThat(subject(client)).isEqualTo("www.example.test");
    }

    @Test
    void serverName_unknownWithStrictSni_isRefused() {
        assertThatThrownBy(() -> handshake(server(true), unverified(), "nobody.test"))
                .hasMessageContaining("handshake");
    }

    @Test
    void certificate_ofUnknownAuthority_isRefusedWhenVerifying() {
        assertThatThrownBy(() -> handshake(server(false), trusting("self-pkcs8.pem"), null))
                .hasMessageContaining("handshake");
    }

    @Test
    void certificate_ofUnknownAuthority_isAcceptedWithVerifyNone() throws Exception {
        TlsSessionFacts client = handshake(server(false), unverified(), null);
        assertThat(client.handshakeDone()).isTrue();
        assertThat(client.protocol()).isEqualTo("TLSv1.3");
    }

    @Test
    void clientCertificate_isShownToAServerThatAsksForIt() throws Exception {
        Bind bind = bind(List.of(file("site-pkcs1.pem")), false, file("ca.pem"));
        assertThat(subject(handshakes(bind, presenting("other-sec1.pem"), null).server()))
                .isEqualTo("other.example.test");
    }

    @Test
    void authorities_thatChange_decideWhoIsTrusted() throws Exception {
        Server target = target(presenting("other-sec1.pem"));
        Bind bind = bind(List.of(file("site-pkcs1.pem")), false, file("ca.pem"));
        LoadedTlsContexts contexts = LoadedTlsContexts.load(List.of(bind), List.of(target));
        assertThat(subject(handshakes(contexts, bind, target, null).server()))
                .isEqualTo("other.example.test");

        PemBundle others = CertificateFiles.read(Path.of(file("self-pkcs8.pem")));
        contexts.change(now -> now.withAuthorities(file("ca.pem"), others));
        assertThatThrownBy(() -> handshakes(contexts, bind, target, null))
                .hasMessageContaining("handshake");
    }

    @Test
    void certificate_forAnotherName_isRefusedWhenVerifyingTheName() {
        assertThatThrownBy(() -> handshake(server(false), trusting("ca.pem"), "nobody.test"))
                .hasMessageContaining("handshake");
    }

    @Test
    void acmeChallenge_doesNotBypassClientVerification() throws Exception {
        Bind bind = bind(List.of(file("site-pkcs1.pem")), false, file("ca.pem"));
        TlsClient authority =
                new TlsClient(
                        false,
                        null,
                        null,
                        null,
                        null,
                        null,
                        List.of("acme-tls/1"),
                        List.of(),
                        null,
                        null,
                        null,
                        null,
                        null,
                        false,
                        false,
                        Integer.MAX_VALUE,
                        false);
        LoadedTlsContexts contexts =
                LoadedTlsContexts.load(List.of(bind), List.of(target(authority)));
        TestCertificate proof = TestCertificate.root("proof");
        contexts.challenges().add("new.test", Pem.of(List.of(proof.certificate()), proof.key()));
        SslHandler near =
                contexts.connectingTo(authority, ByteBufAllocator.DEFAULT, "server", "new.test");
        EmbeddedChannel clientEnd = new EmbeddedChannel(near);
        EmbeddedChannel serverEnd = new EmbeddedChannel(contexts.acceptedOn(bind));
        transfer(clientEnd, serverEnd);
        transfer(serverEnd, clientEnd);
        assertThat(near.engine().getSession().getPeerPrincipal().getName()).isEqualTo("CN=proof");

        // The request arrives in the same packet as the end of the handshake.
        clientEnd.writeOutbound(Unpooled.copyInt(1));
        serverEnd.writeInbound(
                Unpooled.wrappedBuffer(clientEnd.outboundMessages().toArray(ByteBuf[]::new)));
        clientEnd.outboundMessages().clear();
        assertThat(serverEnd.inboundMessages()).isEmpty();
        assertThat(serverEnd.isOpen()).isFalse();
        clientEnd.finishAndReleaseAll();
        serverEnd.finishAndReleaseAll();
    }

    @Test
    void load_missingFile_namesFileAndLine() {
        assertThatThrownBy(() ->
                        LoadedTlsContexts.load(
                                List.of(bind(List.of("/nonexistent.pem"), false)), List.of()))
                .isInstanceOfSatisfying(
                        TlsLoadException.class,
                        e -> {
                            assertThat(e).hasMessage("no such file: /nonexistent.pem");
                            assertThat(e.position()).isEqualTo(LINE);
                        });
    }

    @Test
    void load_fileWithoutKey_reportsTheMissingKey() {
        assertThatThrownBy(() ->
                        LoadedTlsContexts.load(
                                List.of(bind(List.of(file("ca.pem")), false)), List.of()))
                .hasMessageContaining("no private key in it");
    }

    @Test
    void cipherNames_areThoseOfOpenSsl() {
        assertThat(CipherNames.openSsl("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"))
                .isEqualTo("ECDHE-RSA-AES128-GCM-SHA256");
        assertThat(CipherNames.openSsl("TLS_RSA_WITH_AES_256_CBC_SHA")).isEqualTo("AES256-SHA");
        assertThat(CipherNames.openSsl("TLS_AES_256_GCM_SHA384"))
                .isEqualTo("TLS_AES_256_GCM_SHA384");
        assertThat(CipherNames.keyBits("TLS_AES_256_GCM_SHA384")).isEqualTo(256);
    }

    @Test
    void versions_outOfOrderOrUnknown_areBounded() {
        assertThat(TlsParameters.versions(null, null)).containsExactly("TLSv1.2", "TLSv1.3");
        assertThat(TlsParameters.versions("TLSv1.0", "TLSv1.1"))
                .containsExactly("TLSv1", "TLSv1.1");
        assertThat(TlsParameters.versions("SSLv3", "TLSv1.0")).containsExactly("TLSv1");
    }

    private static String subject(TlsSessionFacts facts) {
        var certificate = facts.peerCertificate();
        assertThat(certificate).isNotNull();
        return DistinguishedNames.commonName(
                        java.util.Objects.requireNonNull(certificate).getSubjectX500Principal())
                .orElseThrow();
    }

    private static Bind server(boolean strict) {
        return bind(List.of(file("site-pkcs1.pem"), file("other-sec1.pem")), strict);
    }

    private static Bind bind(List<String> certificates, boolean strict) {
        return bind(certificates, strict, null);
    }

    private static Bind bind(List<String> certificates, boolean strict, @Nullable String clientCa) {
        TlsServer tls =
                new TlsServer(
                        certificates.stream()
                                .map(path -> new TlsServer.Source(path, false))
                                .toList(),
                        new TlsServer.ClientVerification(
                                clientCa == null
                                        ? TlsServer.Verify.NONE
                                        : TlsServer.Verify.REQUIRED,
                                clientCa,
                                null,
                                null,
                                false,
                                List.of(),
                                List.of(),
                                TlsServer.ClientVerification.ANY_DEPTH),
                        new TlsServer.Negotiation(
                                null, null, null, null, null, List.of(), List.of()),
                        strict,
                        false,
                        false,
                        null,
                        null);
        return new Bind(
                1,
                null,
                new EndpointSpec.Inet(null, 443),
                LINE,
                tls,
                false,
                null,
                0,
                0,
                false,
                false,
                false,
                false,
                false,
                0,
                null,
                ListenOptions.NONE,
                SocketAccess.DEFAULT);
    }

    private static TlsClient trusting(String authority) {
        return client(true, file(authority));
    }

    private static TlsClient presenting(String certificate) {
        return new TlsClient(
                true,
                file("ca.pem"),
                null,
                null,
                file(certificate),
                null,
                List.of(),
                List.of(),
                null,
                null,
                null,
                null,
                null,
                false,
                false,
                Integer.MAX_VALUE,
                false);
    }

    private static TlsClient unverified() {
        return client(false, null);
    }

    private static TlsClient client(boolean verify, @Nullable String authority) {
        return new TlsClient(
                verify,
                authority,
                null,
                null,
                null,
                null,
                List.of(),
                List.of(),
                null,
                null,
                null,
                null,
                null,
                false,
                false,
                Integer.MAX_VALUE,
                false);
    }

    private static Server target(TlsClient tls) {
        ServerCheck noCheck =
                new ServerCheck(
                        false,
                        null,
                        0,
                        2000,
                        0,
                        0,
                        0,
                        2,
                        3,
                        false,
                        null,
                        null,
                        false,
                        null,
                        List.of(),
                        ServerCheck.Observe.NONE,
                        ServerCheck.OnError.FAIL_CHECK,
                        10,
                        false,
                        false,
                        null,
                        ServerCheck.Start.UP,
                        null,
                        null);
        return new Server(
                1,
                false,
                "s1",
                new EndpointSpec.Inet(null, 443),
                LINE,
                false,
                0,
                1,
                false,
                false,
                0,
                0,
                0,
                -1,
                -1,
                0,
                5000,
                0,
                null,
                null,
                null,
                tls,
                false,
                noCheck,
                SendProxy.NONE,
                Server.Protocol.HTTP_1,
                ConnectOptions.NONE,
                null,
                false,
                Server.HashKey.ID,
                null,
                null);
    }

    static String pem(String name) throws java.io.IOException {
        return java.nio.file.Files.readString(Path.of(file(name)));
    }

    /**
     * Loads contexts for one listener with these certificates and a client that does not verify.
     */
    static LoadedTlsContexts contexts(Path certificates) throws TlsLoadException {
        return LoadedTlsContexts.load(
                List.of(bind(List.of(certificates.toString()), false)),
                List.of(target(unverified())));
    }

    /** Returns the name in the certificate presented to a client. */
    static String presentedName(LoadedTlsContexts contexts, String serverName) throws Exception {
        Bind bind = contexts.binds().getFirst();
        return "CN="
                + subject(handshakes(contexts, bind, target(unverified()), serverName).client());
    }

    private static String file(String name) {
        return ProjectDirectory.unquoted("src/test/resources/tls/" + name);
    }

    private static TlsSessionFacts handshake(Bind bind, TlsClient client, @Nullable String name)
            throws Exception {
        return handshakes(bind, client, name).client();
    }

    /** The handshake details of both sides. */
    private record Facts(TlsSessionFacts client, TlsSessionFacts server) {}

    /** Transfers bytes between both ends until the client has finished, and then once more. */
    private static Facts handshakes(Bind bind, TlsClient client, @Nullable String name)
            throws Exception {
        Server target = target(client);
        return handshakes(
                LoadedTlsContexts.load(List.of(bind), List.of(target)), bind, target, name);
    }

    private static Facts handshakes(
            TlsContexts contexts, Bind bind, Server target, @Nullable String name)
            throws Exception {
        SslHandler near =
                contexts.connectingTo(
                        Objects.requireNonNull(target.tls()),
                        ByteBufAllocator.DEFAULT,
                        "server",
                        name);
        EmbeddedChannel clientEnd = new EmbeddedChannel(near);
        TlsSessionFacts client = TlsSessionFacts.connecting(clientEnd, near);
        EmbeddedChannel serverEnd = new EmbeddedChannel(contexts.acceptedOn(bind));
        try {
            for (int round = 0; round < ROUNDS && !near.handshakeFuture().isDone(); round++) {
                transfer(clientEnd, serverEnd);
                transfer(serverEnd, clientEnd);
            }
            if (!near.handshakeFuture().isSuccess()) {
                throw new java.io.IOException("handshake failed", near.handshakeFuture().cause());
            }
            transfer(clientEnd, serverEnd);
            return new Facts(client, Objects.requireNonNull(TlsSessionFacts.of(serverEnd)));
        } catch (io.netty.handler.codec.DecoderException e) {
            throw new java.io.IOException("handshake failed", e);
        }
    }

    private static void transfer(EmbeddedChannel from, EmbeddedChannel to) {
        from.runPendingTasks();
        Object message = from.readOutbound();
        while (message != null) {
            to.writeInbound(message);
            message = from.readOutbound();
        }
        to.runPendingTasks();
    }
}
