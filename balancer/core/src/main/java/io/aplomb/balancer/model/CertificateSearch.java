package io.aplomb.balancer.model;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Settings for locating certificates and their related files (manual 3.1).
 *
 * @param extras {@code ssl-load-extra-files}
 * @param dropsExtension {@code ssl-load-extra-del-ext}
 * @param issuerDirectories {@code issuers-chain-path}
 * @param skipsRoots {@code ssl-skip-self-issued-ca}
 * @param keyFiles key files by certificate file: {@code ssl-key-file}, and {@code key} in {@code
 *     crt-store}
 * @param stored the certificate files of {@code crt-store} by {@code @store/name}
 */
public record CertificateSearch(
        @Nullable String crtBase,
        @Nullable String caBase,
        List<Extra> extras,
        boolean dropsExtension,
        List<String> issuerDirectories,
        boolean skipsRoots,
        Map<String, String> keyFiles,
        Map<String, String> stored) {

    /** The {@code ca-file} value that selects the system's trusted authorities. */
    public static final String SYSTEM_CA = "@system-ca";

    public static final CertificateSearch DEFAULT =
            new CertificateSearch(
                    null,
                    null,
                    List.of(Extra.values()),
                    false,
                    List.of(),
                    false,
                    Map.of(),
                    Map.of());

    public CertificateSearch {
        extras = List.copyOf(extras);
        issuerDirectories = List.copyOf(issuerDirectories);
        keyFiles = Map.copyOf(keyFiles);
        stored = Map.copyOf(stored);
    }

    /** Related files that are loaded implicitly. */
    public enum Extra {
        BUNDLE,
        OCSP,
        ISSUER,
        KEY
    }

    /** Returns the bundle files, one per key type, to try if the named file does not exist. */
    public List<String> bundle(String file) {
        return extras.contains(Extra.BUNDLE) ? List.of(file + ".ecdsa", file + ".rsa") : List.of();
    }

    /** Returns the name of a certificate's related file, such as {@code site.pem.ocsp}. */
    public String companion(String file, Extra extra) {
        String stem = dropsExtension ? file.replaceFirst("\\.crt$", "") : file;
        return stem + "." + extra.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the candidate paths of a certificate's key, in search order. */
    public List<String> keyPaths(String certificate) {
        String named = keyFiles.get(certificate);
        return named == null ? KeyFilePaths.of(certificate) : List.of(named);
    }

    /** Resolves the path of a certificate in a {@code crt-list}. */
    public String certificate(String name) {
        return stored.getOrDefault(name, resolve(crtBase, name));
    }

    /** Resolves the path of a {@code ca-file} or {@code crl-file} in a {@code crt-list}. */
    public String trustFile(String name) {
        return name.equals(SYSTEM_CA) ? name : resolve(caBase, name);
    }

    private static String resolve(@Nullable String base, String name) {
        return base == null || name.startsWith("/") ? name : base + "/" + name;
    }
}
