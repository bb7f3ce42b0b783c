package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.AcmeCertificate;
import io.aplomb.balancer.model.CertificateSearch;
import io.aplomb.balancer.model.TlsClient;
import io.aplomb.balancer.model.TlsServer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the files that TLS settings name, each only once. Not thread-safe. */
final class TlsFileReader {

    private final SortedMap<String, PemBundle> certificates = new TreeMap<>();
    private final SortedMap<String, CertificateList> lists = new TreeMap<>();
    private final SortedMap<String, PemBundle> authorities = new TreeMap<>();
    private final SortedMap<String, PemBundle> revocations = new TreeMap<>();

    /** Taken before each file is read, so that no change is missed. */
    private final Map<String, List<FileStamp>> stamps = new HashMap<>();

    private final CertificateLoader loader;

    /**
     * Creates a reader.
     *
     * @param known files that count as already read
     */
    TlsFileReader(TlsFiles known) {
        loader = known.loader();
        certificates.putAll(known.certificates());
        lists.putAll(known.lists());
        authorities.putAll(known.authorities());
        revocations.putAll(known.revocations());
    }

    void read(TlsServer settings) throws IOException, GeneralSecurityException {
        for (TlsServer.Source source : settings.sources()) {
            if (source.isList() || StartupFiles.isDirectory(Path.of(source.path()))) {
                readList(source.path());
            } else {
                readCertificate(source.path());
            }
        }
        readTrust(settings.clients());
    }

    /** Reads an ACME certificate, or creates a placeholder if it has not been issued yet. */
    void read(AcmeCertificate acme) throws IOException, GeneralSecurityException {
        String file = acme.file();
        if (StartupFiles.exists(Path.of(file))) {
            readCertificate(file);
        } else {
            stamp(file);
            certificates.put(file, TemporaryCertificate.of(acme.domains()));
        }
    }

    void read(TlsClient settings) throws IOException, GeneralSecurityException {
        if (settings.certificate() != null) {
            readCertificate(settings.certificate());
        }
        readTrust(settings.caFile(), settings.crlFile());
    }

    /**
     * Rereads a {@code crt-list} or a directory, and reads the files in it that are not loaded yet.
     */
    void readList(String name) throws IOException, GeneralSecurityException {
        stamp(name);
        CertificateList list =
                StartupFiles.isDirectory(Path.of(name))
                        ? CertificateFiles.directory(name)
                        : CertificateFiles.list(name, loader.search());
        lists.put(list.name(), list);
        for (CertificateList.Entry entry : list.entries()) {
            readCertificate(entry.file());
            readTrust(entry.options().over(TlsServer.ClientVerification.NONE));
        }
    }

    private void readCertificate(String file) throws IOException, GeneralSecurityException {
        if (!certificates.containsKey(file)) {
            stamp(file);
            load(certificates, file, () -> loader.load(file, PemBundle.EMPTY));
        }
    }

    private void readTrust(TlsServer.ClientVerification clients)
            throws IOException, GeneralSecurityException {
        readTrust(clients.caFile(), clients.crlFile());
        readTrust(clients.caVerifyFile(), null);
    }

    private void readTrust(@Nullable String caFile, @Nullable String crlFile)
            throws IOException, GeneralSecurityException {
        if (caFile != null && !authorities.containsKey(caFile)) {
            stamp(caFile);
            load(authorities, caFile, () -> authorities(caFile));
        }
        if (crlFile != null && !revocations.containsKey(crlFile)) {
            stamp(crlFile);
            load(revocations, crlFile, () -> revocations(crlFile));
        }
    }

    private interface BundleLoader {
        PemBundle bundle() throws IOException, GeneralSecurityException;
    }

    /**
     * Loads a file. During a {@link PrivilegedFileCollector}, errors are ignored, because the proxy
     * may be able to read a withheld file itself.
     */
    private static void load(Map<String, PemBundle> loaded, String name, BundleLoader loading)
            throws IOException, GeneralSecurityException {
        try {
            loaded.put(name, loading.bundle());
        } catch (IOException | GeneralSecurityException | IllegalArgumentException unusable) {
            if (!PrivilegedFileCollector.CURRENT.isBound()) {
                throw unusable;
            }
        }
    }

    /**
     * Reads CA certificates from a file, from all files of a directory, or from the system trust
     * store.
     */
    static PemBundle authorities(String name) throws IOException, GeneralSecurityException {
        if (name.equals(CertificateSearch.SYSTEM_CA)) {
            return PemBundle.EMPTY.withChain(TrustedAuthorities.systemDefaults());
        }
        List<String> files =
                StartupFiles.isDirectory(Path.of(name))
                        ? CertificateFiles.directory(name).entries().stream()
                                .map(CertificateList.Entry::file)
                                .toList()
                        : List.of(name);
        Set<X509Certificate> found = new LinkedHashSet<>();
        for (String file : files) {
            found.addAll(CertificateFiles.read(Path.of(file)).certificates());
        }
        if (found.isEmpty()) {
            throw new GeneralSecurityException("no certificate in " + name);
        }
        return PemBundle.EMPTY.withChain(List.copyOf(found));
    }

    static PemBundle revocations(String file) throws IOException, GeneralSecurityException {
        PemBundle bundle = CertificateFiles.read(Path.of(file));
        if (bundle.revocations().isEmpty()) {
            throw new GeneralSecurityException("no revocation list in " + file);
        }
        return bundle;
    }

    private void stamp(String name) {
        stamps.putIfAbsent(name, FileStamp.withCompanions(name, loader.search()));
    }

    Map<String, List<FileStamp>> stamps() {
        return stamps;
    }

    TlsFiles files() {
        return new TlsFiles(loader, certificates, lists, authorities, revocations);
    }
}
