package io.aplomb.balancer.model;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where certificates and what belongs to them are looked for (manual 3.1).
 *
 * @param extras {@code ssl-load-extra-files}
 * @param dropsExtension {@code ssl-load-extra-del-ext}
 * @param issuerFolders {@code issuers-chain-path}
 * @param skipsRoots {@code ssl-skip-self-issued-ca}
 * @param keyFiles {@code ssl-key-file}: the files of keys by those of their certificates
 */
public record CertificateSearch(
        @Nullable String crtBase,
        @Nullable String caBase,
        List<Extra> extras,
        boolean dropsExtension,
        List<String> issuerFolders,
        boolean skipsRoots,
        Map<String, String> keyFiles) {

    /** What {@code ca-file} calls the machine's own authorities. */
    public static final String SYSTEM_CA = "@system-ca";

    public static final CertificateSearch DEFAULT =
            new CertificateSearch(
                    null, null, List.of(Extra.values()), false, List.of(), false, Map.of());

    public CertificateSearch {
        extras = List.copyOf(extras);
        issuerFolders = List.copyOf(issuerFolders);
        keyFiles = Map.copyOf(keyFiles);
    }

    /** Files that are read without being named. */
    public enum Extra {
        BUNDLE,
        OCSP,
        ISSUER,
        KEY
    }

    /** The files that may stand for one that is not there, one for each type of key. */
    public List<String> bundle(String file) {
        return extras.contains(Extra.BUNDLE) ? List.of(file + ".ecdsa", file + ".rsa") : List.of();
    }

    /** The name of a certificate's companion, such as {@code site.pem.ocsp}. */
    public String companion(String file, Extra extra) {
        String stem = dropsExtension ? file.replaceFirst("\\.crt$", "") : file;
        return stem + "." + extra.name().toLowerCase(Locale.ROOT);
    }

    /** Where the key of a certificate may be, in the order in which the places are tried. */
    public List<String> keyPlaces(String certificate) {
        String named = keyFiles.get(certificate);
        return named == null ? KeyPlaces.of(certificate) : List.of(named);
    }

    /** Where a certificate of a {@code crt-list} is. */
    public String certificate(String name) {
        return under(crtBase, name);
    }

    /** Where a {@code ca-file} or {@code crl-file} of a {@code crt-list} is. */
    public String trustFile(String name) {
        return name.equals(SYSTEM_CA) ? name : under(caBase, name);
    }

    private static String under(@Nullable String base, String name) {
        return base == null || name.startsWith("/") ? name : base + "/" + name;
    }
}
