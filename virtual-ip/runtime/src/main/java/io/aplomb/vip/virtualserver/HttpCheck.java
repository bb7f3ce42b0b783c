package io.aplomb.vip.virtualserver;

import io.aplomb.host.probe.HttpProbe;
import io.aplomb.host.probe.TlsProbe;
import io.aplomb.vip.model.Checker;
import io.aplomb.vip.model.Checker.HttpVersion;
import io.aplomb.vip.model.Checker.Page;
import io.aplomb.vip.model.Checker.Target;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import org.jspecify.annotations.Nullable;

/**
 * {@code HTTP_GET} and {@code SSL_GET}: succeeds if every page returns the expected response. One
 * run requests all pages and stops at the first failure.
 */
record HttpCheck(Checker.Http config, List<Optional<PagePattern>> patterns)
        implements RealServerCheck {

    private static final int HTTP_PORT = 80;
    private static final int TLS_PORT = 443;

    HttpCheck(Checker.Http config) {
        this(config, config.pages().stream().map(PagePattern::of).toList());
    }

    @Override
    public Result run() throws IOException {
        for (int i = 0; i < config.pages().size(); i++) {
            Page page = config.pages().get(i);
            PageResponse response = get(page);
            Result result = response.evaluate(page, patterns.get(i));
            if (!result.success()) {
                return Result.failed("%s: %s".formatted(page.path(), result.text()));
            }
        }
        return Result.passed("all pages passed");
    }

    private PageResponse get(Page page) throws IOException {
        try (Socket plain = RealServerCheck.endpoint(config.target()).connect();
                Socket socket =
                        config.tls() ? TlsProbe.handshake(plain, serverName(page)) : plain) {
            HttpProbe.Response response = HttpProbe.fetchBody(socket, request(page));
            return new PageResponse(response.status(), response.content());
        }
    }

    /** Returns the page's virtual host without any port, or null if no SNI name is to be sent. */
    private @Nullable SNIHostName serverName(Page page) throws IOException {
        String host = config.serverName() ? page.virtualHost() : null;
        if (host == null) {
            return null;
        }
        int colon = host.lastIndexOf(':');
        try {
            return new SNIHostName(colon < 0 ? host : host.substring(0, colon));
        } catch (IllegalArgumentException e) {
            throw new IOException("enable_sni: invalid host name: " + host, e);
        }
    }

    /** Returns the same request as keepalived sends, because servers may match on it. */
    String request(Page page) {
        boolean close = config.version() != HttpVersion.HTTP_1_0;
        return "GET %s HTTP/1.%d\r\nUser-Agent: KeepAliveClient\r\n%sHost: %s\r\n\r\n"
                .formatted(
                        page.path(),
                        config.version() == HttpVersion.HTTP_1_1 ? 1 : 0,
                        close ? "Connection: close\r\n" : "",
                        host(page.virtualHost()));
    }

    private String host(@Nullable String virtualHost) {
        if (virtualHost != null) {
            return virtualHost;
        }
        Target target = config.target();
        String address =
                target.address().v6() ? "[" + target.address() + "]" : target.address().toString();
        boolean defaultPort = target.port() == (config.tls() ? TLS_PORT : HTTP_PORT);
        return defaultPort ? address : String.format(Locale.ROOT, "%s:%d", address, target.port());
    }
}
