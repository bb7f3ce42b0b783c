package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.HttpClientSettings;
import io.aplomb.balancer.model.Resolvers;
import io.aplomb.base.config.ConfigToken;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Mutable {@code httpclient.*} and {@code acme.*} settings of the global section (manual 3.1). */
final class HttpClientDraft {

    /** The value of {@code acme.scheduler}. */
    boolean schedulesAcme = true;

    private @Nullable String caFile;
    private boolean verifies = true;
    private @Nullable ConfigToken resolvers;
    private @Nullable Boolean prefersV4;

    static void register(Registry<GlobalDraft> registry) {
        registry.on(
                "acme.scheduler",
                (line, global) ->
                        global.httpClient.schedulesAcme =
                                line.oneOf("mode", List.of("auto", "off")).equals("auto"));
        registry.on(
                "httpclient.ssl.ca-file",
                (line, global) -> global.httpClient.caFile = line.text("a file of CAs"));
        registry.on(
                "httpclient.ssl.verify",
                (line, global) ->
                        global.httpClient.verifies =
                                line.oneOf("mode", List.of("none", "required")).equals("required"));
        registry.on(
                "httpclient.resolvers.id",
                (line, global) ->
                        global.httpClient.resolvers = line.take("the name of a resolvers section"));
        registry.on(
                "httpclient.resolvers.prefer",
                (line, global) ->
                        global.httpClient.prefersV4 =
                                line.oneOf("family", List.of("ipv4", "ipv6")).equals("ipv4"));
    }

    void check(Map<String, Resolvers> sections, Findings findings) {
        if (resolvers != null
                && !resolvers.is("default")
                && !sections.containsKey(resolvers.text())) {
            findings.missing(resolvers, "resolvers", resolvers.text(), sections.keySet());
        }
    }

    HttpClientSettings build(Map<String, Resolvers> sections) {
        return new HttpClientSettings(
                caFile,
                verifies,
                sections.get(resolvers == null ? "default" : resolvers.text()),
                prefersV4);
    }
}
