package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.TlsClient;
import io.aplomb.balancer.model.TlsServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Counts the uses of a file: one per reference in a listener, and one per server's TLS settings.
 */
final class FileUses {

    private final LoadedTlsContexts contexts;

    FileUses(LoadedTlsContexts contexts) {
        this.contexts = contexts;
    }

    int ofCertificate(String file) {
        int uses = 0;
        for (TlsServer settings : listeners()) {
            uses +=
                    (int)
                            contexts.files().entries(settings).stream()
                                    .map(CertificateList.Entry::file)
                                    .filter(file::equals)
                                    .count();
        }
        for (TlsClient settings : contexts.servers()) {
            uses += file.equals(settings.certificate()) ? 1 : 0;
        }
        return uses;
    }

    int ofList(String name) {
        return (int)
                listeners().stream()
                        .flatMap(settings -> TlsFiles.sources(settings).stream())
                        .filter(name::equals)
                        .count();
    }

    /**
     * Counts the uses as {@code ca-file} or {@code crl-file}, once for each certificate of a
     * listener.
     */
    int ofTrust(String file) {
        int uses = 0;
        for (TlsServer settings : listeners()) {
            for (CertificateList.Entry entry : contexts.files().entries(settings)) {
                TlsServer.ClientVerification clients = entry.options().over(settings.clients());
                uses +=
                        file.equals(clients.caFile())
                                        || file.equals(clients.caVerifyFile())
                                        || file.equals(clients.crlFile())
                                ? 1
                                : 0;
            }
        }
        for (TlsClient settings : contexts.servers()) {
            uses += file.equals(settings.caFile()) || file.equals(settings.crlFile()) ? 1 : 0;
        }
        return uses;
    }

    /** Returns the {@code bind} lines that use the list's first certificate as their default. */
    List<String> defaultOf(CertificateList list) {
        List<String> lines = new ArrayList<>();
        for (Bind bind : contexts.binds()) {
            if (bind.tls() != null
                    && !bind.tls().strictSni()
                    && TlsFiles.sources(bind.tls()).getFirst().equals(list.name())) {
                lines.add(bind.position().file() + ":" + bind.position().line());
            }
        }
        return lines;
    }

    private List<TlsServer> listeners() {
        return contexts.binds().stream().map(Bind::tls).filter(Objects::nonNull).toList();
    }
}
