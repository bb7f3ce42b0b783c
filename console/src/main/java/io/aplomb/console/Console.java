package io.aplomb.console;

import io.aplomb.console.access.Provenance;
import io.aplomb.console.access.Sessions;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.api.Api;
import io.aplomb.console.api.Json;
import io.aplomb.console.api.Services;
import io.aplomb.console.audit.AuditLog;
import io.aplomb.console.backend.Platform;
import io.aplomb.console.http.Gzip;
import io.aplomb.console.http.RefusedException;
import io.aplomb.console.http.Reply;
import io.aplomb.console.http.Request;
import io.aplomb.console.http.WebServer;
import io.aplomb.console.live.Live;
import io.aplomb.console.pages.Pages;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The running web console: an HTTP server for the API and the web pages. Thread-safe. */
public final class Console implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(Console.class);

    /** Security headers: same-origin resources only, no inline scripts, no framing. Inline style attributes are allowed because plots and bar widths need them. */
    private static final Map<String, String> SECURITY =
            Map.of(
                    "Content-Security-Policy",
                    "default-src 'none'; script-src 'self'; style-src 'self'; style-src-attr"
                            + " 'unsafe-inline'; img-src 'self' data:; font-src 'self'; connect-src"
                            + " 'self'; manifest-src 'self'; form-action 'self'; base-uri 'none';"
                            + " frame-ancestors 'none'",
                    "X-Content-Type-Options",
                    "nosniff",
                    "X-Frame-Options",
                    "DENY",
                    "Referrer-Policy",
                    "no-referrer",
                    "Cross-Origin-Opener-Policy",
                    "same-origin",
                    "Cross-Origin-Resource-Policy",
                    "same-origin");

    /** Smaller bodies fit in one packet and are not worth compressing. */
    private static final int WORTH_PACKING_BYTES = 1_400;

    private final Api api;
    private final Pages pages = new Pages();
    private final Provenance provenance;
    private final Live live;
    private final Sessions sessions;
    private final WebServer server;
    private final Optional<Path> firstToken;

    private Console(Settings settings, Platform platform) throws IOException {
        TokenStore tokens = new TokenStore(settings.folder());
        this.firstToken = tokens.makeFirst();
        this.provenance = new Provenance(settings.names());
        provenance.accept(settings.address().getHostString());
        AuditLog audit = new AuditLog(settings.folder());
        this.live = new Live(platform, Json.GSON);
        this.sessions = new Sessions(tokens, SystemClock.INSTANCE);
        this.api =
                new Api(
                        new Services(platform, live, tokens, sessions, audit),
                        SystemClock.INSTANCE);
        try {
            this.server = WebServer.open(settings.address(), settings.tls(), this::answer);
        } catch (IOException refused) {
            live.close();
            throw refused;
        }
        Thread.ofVirtual().name("console-names").start(this::learnOwnNames);
    }

    /** Accepts the machine's own host names in requests. May block for a long time if DNS is down. */
    private void learnOwnNames() {
        try {
            InetAddress self = InetAddress.getLocalHost();
            provenance.accept(self.getHostName());
            provenance.accept(self.getCanonicalHostName());
        } catch (UnknownHostException nameless) {
            LOG.debug("Cannot resolve the local host name.", nameless);
        }
    }

    /** Starts the console. */
    public static Console start(Settings settings, Platform platform) throws IOException {
        return new Console(settings, platform);
    }

    /** Returns the listening address. */
    public InetSocketAddress address() {
        return server.address();
    }

    /** Returns the file that holds the initial administrator token; empty if tokens already existed. */
    public Optional<Path> firstToken() {
        return firstToken;
    }

    /** Returns the URL fragment of a link that logs the administrator in once, within ten minutes. Browsers do not send fragments, so servers do not log them. @return empty if there is no administrator */
    public Optional<String> invitation() throws IOException {
        return sessions.invite().map(word -> "#log-in=" + word);
    }

    private Reply answer(Request request) {
        Reply reply;
        try {
            reply = allowed(request);
        } catch (RefusedException refused) {
            reply = Json.refusal(refused);
        } catch (RuntimeException bug) {
            LOG.error("The console failed to handle {} {}.", request.method(), request.path(), bug);
            reply =
                    Json.refusal(
                            new RefusedException(
                                    RefusedException.BUG,
                                    "Internal error in the console.",
                                    "See the console's log for details."));
        }
        for (Map.Entry<String, String> field : SECURITY.entrySet()) {
            reply = reply.with(field.getKey(), field.getValue());
        }
        return reply;
    }

    private Reply allowed(Request request) throws RefusedException {
        try {
            provenance.check(request);
        } catch (RefusedException foreign) {
            api.foreign(request, foreign);
            throw foreign;
        }
        return request.path().startsWith("/api/")
                ? packed(request, api.answer(request))
                : pages.answer(request);
    }

    private static Reply packed(Request request, Reply reply) {
        return reply instanceof Reply.Whole whole
                        && whole.body().length >= WORTH_PACKING_BYTES
                        && request.takesGzip()
                ? new Reply.Whole(whole.status(), whole.fields(), Gzip.whole(whole.body()))
                        .with("Content-Encoding", Gzip.NAME)
                : reply;
    }

    /** Closes event streams at once. Requests in progress may take a few seconds to finish. */
    @Override
    public void close() {
        live.close();
        server.close();
    }
}
