package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.CertificateSearch;
import io.aplomb.balancer.model.CertificateSearch.Extra;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Mutable state of the {@code global} directives that locate a certificate's related files. */
final class CertificateSearchDraft {

    private static final List<String> KINDS =
            List.of("none", "all", "bundle", "sctl", "ocsp", "issuer", "key");

    private final Set<Extra> extras = EnumSet.allOf(Extra.class);
    private final List<String> issuerDirectories = new ArrayList<>();
    final Map<String, String> keyFiles = new HashMap<>();

    /** Certificate paths by {@code @store/name}. */
    final Map<String, String> stored = new HashMap<>();

    private boolean dropsExtension;
    private boolean skipsRoots;

    static void register(Registry<GlobalDraft> registry) {
        registry.on("ssl-load-extra-files", (line, global) -> global.certificates.readExtras(line));
        registry.on(
                "ssl-load-extra-del-ext",
                (line, global) -> global.certificates.dropsExtension = true);
        registry.on(
                "ssl-skip-self-issued-ca", (line, global) -> global.certificates.skipsRoots = true);
        registry.on(
                "ssl-key-file",
                (line, global) ->
                        global.certificates.keyFiles.put(
                                line.text("a certificate"), line.text("the file of its key")));
        registry.on(
                "issuers-chain-path",
                (line, global) ->
                        global.certificates.issuerDirectories.add(line.text("a directory")));
    }

    private void readExtras(Line line) throws InvalidLineException {
        extras.clear();
        do {
            String kind = line.oneOf("kind of file", KINDS);
            switch (kind) {
                case "none" -> extras.clear();
                case "all" -> extras.addAll(EnumSet.allOf(Extra.class));
                case "sctl" ->
                        line.notice(
                                line.last(),
                                "'.sctl' files are not sent: authorities put timestamps into the certificate");
                default -> extras.add(Extra.valueOf(kind.toUpperCase(Locale.ROOT)));
            }
        } while (line.hasNext());
    }

    CertificateSearch build(@Nullable String crtBase, @Nullable String caBase) {
        return new CertificateSearch(
                crtBase,
                caBase,
                List.copyOf(extras),
                dropsExtension,
                issuerDirectories,
                skipsRoots,
                keyFiles,
                stored);
    }
}
