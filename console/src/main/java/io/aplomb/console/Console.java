package io.aplomb.console;

import io.aplomb.console.access.OriginCheck;
import io.aplomb.console.access.Sessions;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.api.Api;
import io.aplomb.console.api.ApiServices;
import io.aplomb.console.api.JsonResponses;
import io.aplomb.console.audit.AuditLog;
import io.aplomb.console.backend.Platform;
import io.aplomb.console.http.Gzip;
import io.aplomb.console.http.HttpStatusException;
import io.aplomb.console.http.Reply;
import io.aplomb.console.http.Request;
import io.aplomb.console.http.WebServer;
import io.aplomb.console.live.StatusSampler;
import io.aplomb.console.pages.StaticPages;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The running web console: an HTTP server for the API and the web pages. Thread-safe. */
public final class Console implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(Console.class);

    /**
     * Security headers: same-origin resources only, no inline scripts, no framing. Inline style
     * attributes are allowed because plots and bar widths need them.
     */
    private static final Map<String, String> SECURITY_HEADERS =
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
    private static final int MIN_COMPRESSED_BYTES = 1_400;

    private final Api api;
    private final StaticPages pages = new StaticPages();
    private final OriginCheck originCheck;
    private final StatusSampler live;
    private final Sessions sessions;
    private final WebServer server;

    private Console(ConsoleSettings settings, Platform platform, TokenStore tokens, AuditLog audit)
            throws IOException {
        this.originCheck = new OriginCheck(settings.names());
        originCheck.accept(settings.address().getHostString());
        this.live = new StatusSampler(platform, JsonResponses.GSON);
        this.sessions = new Sessions(tokens, SystemClock.INSTANCE);
        this.api =
                new Api(
                        new ApiServices(platform, live, tokens, sessions, audit),
                        SystemClock.INSTANCE);
        try {
            this.server = WebServer.open(settings.address(), settings.tls(), this::handle);
        } catch (IOException refused) {
            live.close();
            throw refused;
        }
        Thread.ofVirtual().name("console-names").start(this::acceptLocalHostNames);
    }

    /**
     * Accepts the machine's own host names in requests. May block for a long time if DNS is down.
     */
    private void acceptLocalHostNames() {
        try {
            InetAddress self = InetAddress.getLocalHost();
            originCheck.accept(self.getHostName());
            originCheck.accept(self.getCanonicalHostName());
        } catch (UnknownHostException unresolved) {
            LOG.debug("Cannot resolve the local host name.", unresolved);
        }
    }

    /** Starts a console that has its own tokens and audit log, and creates its first token. */
    public static Console start(ConsoleSettings settings, Platform platform) throws IOException {
        TokenStore tokens = new TokenStore(settings.directory());
        tokens.createInitialToken();
        return start(settings, platform, tokens, new AuditLog(settings.directory()));
    }

    /** Starts a console with the tokens and the audit log of a machine. */
    public static Console start(
            ConsoleSettings settings, Platform platform, TokenStore tokens, AuditLog audit)
            throws IOException {
        return new Console(settings, platform, tokens, audit);
    }

    /** Returns the listening address. */
    public InetSocketAddress address() {
        return server.address();
    }

    /**
     * Returns the URL fragment of a link that logs someone in once, within ten minutes. Browsers do
     * not send fragments, so servers do not log them.
     */
    public String invitation(Sessions.Owner owner) {
        return "#log-in=" + sessions.invite(owner);
    }

    private Reply handle(Request request) {
        Reply reply;
        try {
            reply = route(request);
        } catch (HttpStatusException refused) {
            reply = JsonResponses.error(refused);
        } catch (RuntimeException bug) {
            LOG.error("The console failed to handle {} {}.", request.method(), request.path(), bug);
            reply =
                    JsonResponses.error(
                            new HttpStatusException(
                                    HttpStatusException.INTERNAL_ERROR,
                                    "Internal error in the console.",
                                    "See the console's log for details."));
        }
        for (Map.Entry<String, String> field : SECURITY_HEADERS.entrySet()) {
            reply = reply.with(field.getKey(), field.getValue());
        }
        return reply;
    }

    private Reply route(Request request) throws HttpStatusException {
        try {
            originCheck.check(request);
        } catch (HttpStatusException rejected) {
            api.auditCrossSite(request, rejected);
            throw rejected;
        }
        return request.path().startsWith("/api/")
                ? compressed(request, api.handle(request))
                : pages.handle(request);
    }

    private static Reply compressed(Request request, Reply reply) {
        return reply instanceof Reply.Buffered whole
                        && whole.body().length >= MIN_COMPRESSED_BYTES
                        && request.acceptsGzip()
                ? new Reply.Buffered(whole.status(), whole.fields(), Gzip.compress(whole.body()))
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
