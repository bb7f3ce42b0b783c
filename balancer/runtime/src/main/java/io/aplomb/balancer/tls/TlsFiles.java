package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.CertificateSearch;
import io.aplomb.balancer.model.TlsClient;
import io.aplomb.balancer.model.TlsServer;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The active PEM files of one configuration, by their configured names. Immutable.
 *
 * @param loader the loader for current and renewed certificates
 * @param certificates the certificates with their keys; an empty bundle was created by a command
 *     and is not filled yet
 * @param lists the crt-lists and certificate directories
 * @param authorities the {@code ca-file} contents
 * @param revocations the {@code crl-file} contents
 */
record TlsFiles(
        CertificateLoader loader,
        SortedMap<String, PemBundle> certificates,
        SortedMap<String, CertificateList> lists,
        SortedMap<String, PemBundle> authorities,
        SortedMap<String, PemBundle> revocations) {

    static TlsFiles none(CertificateSearch search) {
        return new TlsFiles(
                new CertificateLoader(search),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>());
    }

    TlsFiles {
        certificates = Collections.unmodifiableSortedMap(new TreeMap<>(certificates));
        lists = Collections.unmodifiableSortedMap(new TreeMap<>(lists));
        authorities = Collections.unmodifiableSortedMap(new TreeMap<>(authorities));
        revocations = Collections.unmodifiableSortedMap(new TreeMap<>(revocations));
    }

    /**
     * Returns a copy with a certificate replaced.
     *
     * @param bundle null to remove it
     */
    TlsFiles withCertificate(String name, @Nullable PemBundle bundle) {
        return new TlsFiles(
                loader, with(certificates, name, bundle), lists, authorities, revocations);
    }

    TlsFiles withList(CertificateList list) {
        return new TlsFiles(
                loader, certificates, with(lists, list.name(), list), authorities, revocations);
    }

    TlsFiles withAuthorities(String name, @Nullable PemBundle bundle) {
        return new TlsFiles(
                loader, certificates, lists, with(authorities, name, bundle), revocations);
    }

    TlsFiles withRevocations(String name, @Nullable PemBundle bundle) {
        return new TlsFiles(
                loader, certificates, lists, authorities, with(revocations, name, bundle));
    }

    private static <T> SortedMap<String, T> with(
            SortedMap<String, T> all, String name, @Nullable T value) {
        SortedMap<String, T> changed = new TreeMap<>(all);
        if (value == null) {
            changed.remove(name);
        } else {
            changed.put(name, value);
        }
        return changed;
    }

    /**
     * Returns a listener's certificates, the default first. A {@code crt} file becomes an entry
     * without options.
     */
    List<CertificateList.Entry> entries(TlsServer settings) {
        List<CertificateList.Entry> entries = new ArrayList<>();
        for (String source : sources(settings)) {
            CertificateList list = lists.get(source);
            if (list == null) {
                entries.add(new CertificateList.Entry(1, source, CrtListOptions.NONE, List.of()));
            } else {
                entries.addAll(list.entries());
            }
        }
        return entries;
    }

    /** Returns the files, directories and lists of a {@code bind} line in order of precedence. */
    static List<String> sources(TlsServer settings) {
        return settings.sources().stream().map(TlsServer.Source::path).toList();
    }

    Site.Plan plan(TlsServer bind, CertificateList.Entry entry) throws GeneralSecurityException {
        TlsServer settings = entry.options().over(bind);
        return new Site.Plan(presented(entry.file()), settings, trust(settings.clients()));
    }

    /** Returns a certificate with the chain that is presented to peers. */
    PemBundle presented(String file) throws GeneralSecurityException {
        PemBundle bundle = certificates.get(file);
        if (bundle == null || bundle.certificates().isEmpty()) {
            throw new GeneralSecurityException("no certificate " + file);
        }
        List<X509Certificate> chain = new ArrayList<>(bundle.certificates());
        if (loader.search().skipsRoots()) {
            chain.subList(1, chain.size()).removeIf(ChainVerifier::isRoot);
        }
        return bundle.withChain(chain);
    }

    Trust trust(TlsClient settings) throws GeneralSecurityException {
        return settings.verify()
                ? new Trust(
                        authoritiesIn(
                                Objects.requireNonNullElse(
                                        settings.caFile(), CertificateSearch.SYSTEM_CA)),
                        List.of(),
                        loaded(revocations, settings.crlFile()).revocations(),
                        settings.crlFile() != null)
                : Trust.NONE;
    }

    private Trust trust(TlsServer.ClientVerification clients) throws GeneralSecurityException {
        if (clients.verify() == TlsServer.Verify.NONE) {
            return Trust.NONE;
        }
        if (clients.caFile() == null
                && clients.caVerifyFile() == null
                && clients.ignoredAtLeaf().isEmpty()) {
            throw new GeneralSecurityException("verify is enabled but no CA file specified");
        }
        List<X509Certificate> named = authoritiesIn(clients.caFile());
        return new Trust(
                Stream.concat(named.stream(), authoritiesIn(clients.caVerifyFile()).stream())
                        .toList(),
                clients.noCaNames() ? List.of() : named,
                loaded(revocations, clients.crlFile()).revocations(),
                clients.crlFile() != null);
    }

    private List<X509Certificate> authoritiesIn(@Nullable String file)
            throws GeneralSecurityException {
        return CertificateSearch.SYSTEM_CA.equals(file) && !authorities.containsKey(file)
                ? TrustedAuthorities.systemDefaults()
                : loaded(authorities, file).certificates();
    }

    private static PemBundle loaded(Map<String, PemBundle> all, @Nullable String file)
            throws GeneralSecurityException {
        PemBundle bundle = file == null ? PemBundle.EMPTY : all.get(file);
        if (bundle == null) {
            throw new GeneralSecurityException("unable to load " + file);
        }
        return bundle;
    }

    /**
     * Returns whether all files of the settings are loaded. Those of a deleted server may have been
     * deleted too.
     */
    boolean hasAllOf(TlsClient settings) {
        return (settings.certificate() == null || certificates.containsKey(settings.certificate()))
                && (settings.caFile() == null || authorities.containsKey(settings.caFile()))
                && (settings.crlFile() == null || revocations.containsKey(settings.crlFile()));
    }

    /**
     * Returns whether a server's client certificate and trust settings are the same as with the
     * earlier files.
     */
    boolean sameAs(TlsFiles before, TlsClient settings) throws GeneralSecurityException {
        String own = settings.certificate();
        return (own == null || presented(own).equals(before.presented(own)))
                && trustsAs(before, settings);
    }

    /** Returns whether a server's trust settings are the same as with the earlier files. */
    boolean trustsAs(TlsFiles before, TlsClient settings) {
        try {
            return trust(settings).equals(before.trust(settings));
        } catch (GeneralSecurityException deleted) {
            return false;
        }
    }
}
