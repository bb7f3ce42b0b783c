package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Translator of a listening address and its servers' certificates to a {@code bind} line. */
final class Binding {

    private static final List<String> VERSIONS = List.of("TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3");

    private final String folder;
    private final SectionDraft global;
    private final Findings findings;

    /** Creates a translator. @param folder the configuration directory, the base of relative paths; ends with a slash or is empty @param global receives the locations of the key files */
    Binding(String folder, SectionDraft global, Findings findings) {
        this.global = global;
        this.folder = folder;
        this.findings = findings;
    }

    List<String> words(Listen listen, List<VirtualServer> servers) throws Refusal {
        List<String> words = new ArrayList<>(List.of("bind", listen.address()));
        words.addAll(listen.options());
        if (listen.tls()) {
            words.add("ssl");
            certificates(listen, servers).forEach(file -> words.addAll(List.of("crt", file)));
            Level level = servers.getFirst().level();
            versions(level, words);
            words.addAll(ClientCertificates.bindWords(servers, this::absolute, findings));
            level.value("ssl_ciphers").ifPresent(it -> words.addAll(List.of("ciphers", it.text())));
            if (listen.http2() || level.isOn("http2", false)) {
                words.addAll(List.of("alpn", "h2,http/1.1"));
            }
        }
        return words;
    }

    private Set<String> certificates(Listen listen, List<VirtualServer> servers) throws Refusal {
        Set<String> files = new LinkedHashSet<>();
        for (VirtualServer server : servers) {
            List<Directive> own = server.level().all("ssl_certificate");
            List<Directive> keys = server.level().all("ssl_certificate_key");
            for (int i = 0; i < own.size(); i++) {
                String file = absolute(own.get(i).at(0));
                if (i < keys.size()) {
                    Word key = keys.get(i).at(0);
                    global.add(key, "ssl-key-file", file, absolute(key));
                }
                files.add(file);
            }
        }
        if (files.isEmpty()) {
            throw findings.refuse(
                    listen.at(), "no certificate for this address", "write: ssl_certificate FILE;");
        }
        return files;
    }

    private String absolute(Word path) {
        // Collapse slashes, because the proxy looks up a key by its certificate's normalized path.
        return (path.text().startsWith("/") ? path.text() : folder + path.text())
                .replaceAll("/+", "/");
    }

    private void versions(Level level, List<String> words) throws Refusal {
        Directive protocols = level.one("ssl_protocols").orElse(null);
        if (protocols == null) {
            return;
        }
        int least = VERSIONS.size();
        int most = -1;
        for (Word word : protocols.arguments()) {
            // No current TLS library supports these, including nginx's.
            if (word.is("SSLv2") || word.is("SSLv3")) {
                continue;
            }
            int version = VERSIONS.indexOf(word.text());
            if (version < 0) {
                throw findings.unknown(word, "protocol", word.text(), VERSIONS);
            }
            least = Math.min(least, version);
            most = Math.max(most, version);
        }
        if (most < 0) {
            throw findings.refuse(
                    protocols.name(),
                    "no version of TLS is named",
                    "write: ssl_protocols TLSv1.2 TLSv1.3;");
        }
        words.addAll(List.of("ssl-min-ver", haproxy(least), "ssl-max-ver", haproxy(most)));
    }

    private static String haproxy(int version) {
        return "TLSv1." + version;
    }
}
