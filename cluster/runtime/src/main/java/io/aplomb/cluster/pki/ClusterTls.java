package io.aplomb.cluster.pki;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Predicate;
import javax.crypto.spec.PBEParameterSpec;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** TLS 1.3 with mutual certificate authentication between cluster nodes (RFC 8446). */
public final class ClusterTls {

    private static final String[] PROTOCOLS = {"TLSv1.3"};

    /**
     * The daemon runs without the optimizing compiler, and so without the processor's AES
     * instructions. ChaCha20 is then three times as fast. AES remains for a JVM in FIPS mode.
     */
    private static final String[] CIPHER_SUITES = {
        "TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_256_GCM_SHA384"
    };

    /**
     * Session timeout. It effectively disables resumption, which would skip the membership check.
     * Full handshakes are rare and take milliseconds.
     */
    private static final int SESSION_S = 1;

    private static final int SALT_BYTES = 8;

    private ClusterTls() {}

    /**
     * Returns a context for a node's connections that checks membership at every handshake.
     *
     * @param members decides which nodes may connect; called on the handshake threads
     * @param clock the clock for checking certificate expiry
     */
    public static SSLContext context(
            ClusterIdentity identity, Predicate<NodeSubject> members, InstantSource clock)
            throws GeneralSecurityException {
        return context(keyManager(identity), trustManager(identity, members, clock));
    }

    /**
     * Returns a context with the given key manager and trust manager, for both engines and sockets.
     */
    public static SSLContext context(KeyManager own, X509ExtendedTrustManager trusted)
            throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance(PROTOCOLS[0]);
        context.init(new KeyManager[] {own}, new TrustManager[] {trusted}, new SecureRandom());
        context.getServerSessionContext().setSessionTimeout(SESSION_S);
        context.getClientSessionContext().setSessionTimeout(SESSION_S);
        return context;
    }

    /** Returns an engine for one end of a connection. */
    public static SSLEngine engine(SSLContext context, boolean client) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(client);
        engine.setSSLParameters(parameters(engine.getSSLParameters()));
        return engine;
    }

    /** Restricts parameters to TLS 1.3 and requires a client certificate. */
    public static SSLParameters parameters(SSLParameters of) {
        of.setProtocols(PROTOCOLS);
        of.setCipherSuites(CIPHER_SUITES);
        of.setNeedClientAuth(true);
        return of;
    }

    /**
     * Like {@link #parameters}, for the connections that carry releases and clones. They use AES if
     * both ends have the {@link NativeCipher}, which halves the processor time of a stream.
     */
    public static SSLParameters bulkParameters(SSLParameters of) {
        return bulkParameters(of, NativeCipher.isInstalled());
    }

    static SSLParameters bulkParameters(SSLParameters of, boolean hasNativeCipher) {
        parameters(of);
        if (hasNativeCipher) {
            of.setCipherSuites(List.of(CIPHER_SUITES).reversed().toArray(String[]::new));
        }
        // A server that is fast with AES lets the client choose.
        of.setUseCipherSuitesOrder(!hasNativeCipher);
        return of;
    }

    /** Returns a key manager that presents the node's certificate. */
    public static KeyManager keyManager(ClusterIdentity identity) throws GeneralSecurityException {
        return keyManager(identity.key(), identity.certificate());
    }

    /** Returns a key manager that presents the given certificate. */
    public static KeyManager keyManager(PrivateKey key, X509Certificate certificate)
            throws GeneralSecurityException {
        char[] inMemory = new char[0];
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, inMemory);
            // The store never leaves memory. By default, each handshake would spend 10,000
            // iterations of PBKDF2 on decrypting the key.
            store.setEntry(
                    "own",
                    new KeyStore.PrivateKeyEntry(key, new X509Certificate[] {certificate}),
                    new KeyStore.PasswordProtection(
                            inMemory,
                            "PBEWithHmacSHA256AndAES_128",
                            new PBEParameterSpec(new byte[SALT_BYTES], 1)));
            KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
            factory.init(store, inMemory);
            return factory.getKeyManagers()[0];
        } catch (IOException impossible) {
            throw new GeneralSecurityException("cannot create an in-memory key store", impossible);
        }
    }

    /**
     * Returns a trust manager that accepts the certificates of current members, regardless of host
     * name.
     */
    public static X509ExtendedTrustManager trustManager(
            ClusterIdentity identity, Predicate<NodeSubject> members, InstantSource clock) {
        return new MembershipTrustManager(identity.trusted(), members, clock);
    }
}
