package io.aplomb.cluster.pki;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A key manager that presents the {@link HostIdentity} which a directory has at each handshake, so
 * that a new one needs no restart. Thread-safe.
 */
public final class HostKeyManager extends X509ExtendedKeyManager {
    private static final Logger LOG = LoggerFactory.getLogger(HostKeyManager.class);

    private final Path directory;
    private volatile HostIdentity current;

    /** Loads the identity of a directory, creating it on first use. */
    public HostKeyManager(Path directory) throws IOException {
        this.directory = directory;
        this.current = HostIdentity.of(directory);
    }

    /** Returns the fingerprint of the identity that was last read. */
    public String fingerprint() {
        return current.fingerprint();
    }

    /** The alias is the fingerprint, so that a key is never paired with another's certificate. */
    private @Nullable String choose(String... keyTypes) {
        if (!List.of(keyTypes).contains(Keys.ALGORITHM)) {
            return null;
        }
        try {
            current = HostIdentity.read(directory);
        } catch (IOException unreadable) {
            LOG.debug("keeping the key that was last read: {}", unreadable.getMessage());
        }
        return fingerprint();
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal[] issuers, Socket socket) {
        return choose(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return choose(keyType);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal[] issuers, SSLEngine engine) {
        return choose(keyTypes);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal[] issuers, SSLEngine engine) {
        return choose(keyType);
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return Stream.ofNullable(choose(keyType)).toArray(String[]::new);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return getClientAliases(keyType, issuers);
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        HostIdentity known = current;
        return known.fingerprint().equals(alias)
                ? new X509Certificate[] {known.certificate()}
                : null;
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        HostIdentity known = current;
        return known.fingerprint().equals(alias) ? known.key() : null;
    }
}
