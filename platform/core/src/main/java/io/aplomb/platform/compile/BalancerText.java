package io.aplomb.platform.compile;

import io.aplomb.api.platform.ServiceOverview.ServedInstance;
import io.aplomb.base.ShellQuoting;
import io.aplomb.base.net.IpAddress;
import io.aplomb.http.ForwardingFields;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.ClientPolicy;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Entry;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The generator of the haproxy.cfg of a platform's load balancers. A line of that file has at most
 * 64 words, so a list of the platform file becomes one line for each item.
 */
record BalancerText(Platform platform) {
    /** The directory in which the balancers keep their ACME files. */
    static final String ACME_DIRECTORY = "/var/lib/aplomb-acme";

    /** The line that makes a VCL program listen only for the balancer, which names the client. */
    static final String VCL_LISTENER =
            "# aplomb: -a 127.0.0.1:%d,PROXY\n".formatted(Entry.VCL_PORT);

    /** The section that keeps the access log. */
    static final String ACCESS_RING =
            section(
                    "ring access",
                    List.of(
                            "format raw",
                            "size " + LogFiles.ACCESS_BYTES,
                            "backing-file " + LogFiles.ACCESS));

    /**
     * A line begins with the microseconds at which its request ended, by which readers merge the
     * logs.
     */
    private static final List<String> ACCESS_LOG =
            List.of(
                    "log ring@access format raw local0",
                    "option dontlognull",
                    "log-format \"%[date(0,us)] %b/%s %ci %{+Q}r %ST %B %Ta ms\"");

    /**
     * The timeout of a connection to an instance. Linux repeats a lost SYN after 1 s (RFC 6298
     * section 2.1), and the answer to that one must still arrive in time.
     */
    private static final int CONNECT_MS = 1_100;

    private static final String DEFAULTS =
            """

            defaults
                mode http
                option redispatch 1
                retries 3
                timeout connect %dms
                timeout check 2s
                timeout http-request 10s
                timeout client 1m
                timeout server 1m
                timeout tunnel 1h
                option close-websockets
            """
                    .formatted(CONNECT_MS);

    private static final String CACHE =
            """

            cache pages
                total-max-size 64
                process-vary on
                stale-if-error 3600
            """;

    /**
     * The rules that store only what has an explicit lifetime. Many frameworks give every response
     * an ETag, also one for a user who has logged in with a field that the cache does not know.
     */
    private static final List<String> STORE =
            List.of(
                    "acl lasting res.hdr(cache-control) -i -m reg '^(s-maxage|max-age)=0*[1-9]'",
                    "acl lasting res.hdr(cdn-cache-control) -i -m reg '^max-age=0*[1-9]'",
                    "http-response cache-store pages if lasting !{ res.hdr(set-cookie) -m found }");

    private static final String FORWARDED_HOST =
            "http-request set-header X-Forwarded-Host %[req.fhdr(host)] if { req.fhdr(host) -m found }";

    /**
     * The rule that admits only a name or an address with an optional port, before any other reads
     * the field. An application could read any other text as a different host than the routes do.
     * The copy of a name that is longer than DNS allows might not fit into the request.
     */
    private static final String VALID_HOST =
            "http-request deny deny_status 400 if { req.fhdr(host) -m found }"
                    + " !{ req.fhdr(host) -m reg '^([A-Za-z0-9_.-]{0,254}|\\[[0-9A-Fa-f:.]{2,45}\\])(:[0-9]{0,5})?$' }";

    /**
     * The rule that refuses CONNECT, and a target with a user (RFC 9110 section 4.2.4). If an
     * application answered CONNECT with 200, the client would have a tunnel to which no rule
     * applies. Some servers read a backslash in the user's name as the start of the path.
     */
    private static final String VALID_TARGET =
            "http-request deny deny_status 400 if METH_CONNECT || { url -m reg '^[^/]+//[^/]*@' }";

    /** The rule of RFC 6797, for one year. Section 7.2 forbids the field in clear text. */
    private static final String HSTS =
            "http-after-response set-header Strict-Transport-Security max-age=31536000"
                    + " unless { res.hdr(strict-transport-security) -m found } || ";

    /** The defaults of {@code tune.bufsize} and {@code tune.maxrewrite}. */
    private static final int BUFFER_BYTES = 16_384;

    private static final int REWRITE_BYTES = 1_024;

    /** The server timeout of {@link #DEFAULTS}. */
    static final int DEFAULT_TIMEOUT_S = 60;

    /**
     * The memory for about 250 responses that are being compressed. Further ones are sent as they
     * are.
     */
    private static final String COMPRESSION_MEMORY = "maxzlibmem 64";

    /** Lets an HTTP/1.0 client detect that an instance has ended within a response. */
    private static final String SEND_HTTP_1_1 = "option send-http11";

    private static final String EJECTION = "option outlier-ejection relative";

    /** Requests wait for a single instance while it starts on another machine. */
    static final String SINGLE_HOLD = "option hold 30s";

    private static final String SINGLE_CHECK = "timeout check " + Instance.SINGLE_CHECK_S + "s";

    /** Returns the line of a server that follows a single instance to its machine. */
    static String singleServer(Application application, int port) {
        String id = Instance.singleId(application.name());
        return "server %s %s.started.aplomb:%d"
                .formatted(ServedInstance.serverName(id, application.port()), id, port);
    }

    static String endpoint(IpAddress address, int port) {
        return (address.v6() ? "[" + address + "]" : address.toString()) + ":" + port;
    }

    /** Returns the sections through which the applications of a machine reach the primary. */
    static String databaseRoute(Database database) {
        return databaseRoute(database, database.moveSessions());
    }

    /** Returns the route with a given value of {@code move-sessions}. */
    static String databaseRoute(Database database, boolean moveSessions) {
        return """

        defaults
            mode tcp
            timeout connect 5s
            timeout client 1d
            timeout server 1d

        listen database
            bind 127.0.0.1:%d
            server primary %s.promoted.aplomb:%d%s
        """
                .formatted(
                        Database.LOCAL_PORT,
                        Database.SET,
                        database.port(),
                        moveSessions ? " ssl verify none\n    option pgsql-sessions secure" : "");
    }

    /** Returns the sections that serve the clients, with the copy of a local certificate. */
    String entry(Optional<Artifact> certificate) {
        Entry entry = platform.entry();
        List<String> global = new ArrayList<>(List.of(COMPRESSION_MEMORY));
        global.addAll(roomForHeaders());
        if (entry.tls().orElse(null) instanceof Entry.Acme acme && acme.caFile().isPresent()) {
            global.add("httpclient.ssl.ca-file " + acme.caFile().get());
        }
        if (entry.tls().orElse(null) instanceof Entry.Acme acme && !acme.ordered()) {
            global.add("acme.scheduler off");
        }
        StringBuilder text = new StringBuilder(section("global", global));
        text.append(DEFAULTS);
        text.append(ACCESS_RING);
        text.append(entry.cache() ? CACHE : "");
        if (entry.tls().orElse(null) instanceof Entry.Acme acme) {
            text.append(section("acme letsencrypt", acme(acme)));
            text.append(
                    section(
                            "crt-store",
                            List.of(
                                    "load crt %s/site.pem acme letsencrypt domains %s"
                                            .formatted(
                                                    ACME_DIRECTORY,
                                                    String.join(",", acme.domains())))));
        }
        List<String> frontend = listeners(certificate);
        frontend.add(FORWARDED_HOST);
        frontend.addAll(new RouteRules(platform.applications()).redirects());
        frontend.addAll(health());
        frontend.addAll(ProviderRules.of(entry));
        frontend.addAll(ACCESS_LOG);
        frontend.addAll(entry.vcl().isPresent() ? List.of("default_backend cache") : routes());
        text.append(section("frontend entry", frontend));
        text.append(entry.vcl().isPresent() ? aroundVcl() : "");
        for (Application each : platform.applications()) {
            text.append(section("backend " + each.name(), backend(each)));
            text.append(new TcpText(platform, each).sections());
            each.deployment()
                    .staticFiles()
                    .ifPresent(served ->
                            text.append(
                                    section(
                                            "backend " + each.name() + ".static",
                                            fileServers(each, served.port()))));
        }
        return text.toString();
    }

    /** A response to which a rule cannot add its field would become an error. */
    private List<String> roomForHeaders() {
        int bytes =
                platform.applications().stream()
                        .mapToInt(application -> application.routing().policy().headerBytes())
                        .reduce(0, Math::max);
        int extraBytes = Math.ceilDiv(bytes, REWRITE_BYTES) * REWRITE_BYTES;
        return bytes <= REWRITE_BYTES / 2
                ? List.of()
                : List.of(
                        "tune.bufsize " + (BUFFER_BYTES + extraBytes),
                        "tune.maxrewrite " + (REWRITE_BYTES + extraBytes));
    }

    private ClientRules clients() {
        return new ClientRules(platform);
    }

    private static List<String> acme(Entry.Acme acme) {
        return List.of(
                "directory " + acme.directory(),
                "account-key %s/account.key".formatted(ACME_DIRECTORY),
                "contact " + acme.contact());
    }

    /** A balancer that reaches no instance at all is cut off, and should get no clients. */
    private List<String> health() {
        List<String> lines = new ArrayList<>(List.of("monitor-uri " + Entry.HEALTH));
        for (Application application : platform.applications()) {
            lines.add("acl any.instance nbsrv(%s) gt 0".formatted(application.name()));
        }
        lines.add("monitor fail unless any.instance");
        return lines;
    }

    private List<String> listeners(Optional<Artifact> certificate) {
        String any = platform.entry().address().v6() ? "[::]:" : ":";
        List<String> lines = new ArrayList<>(List.of("bind " + any + Entry.HTTP_PORT));
        Optional<Entry.Tls> tls = platform.entry().tls();
        if (tls.isPresent()) {
            String file =
                    switch (tls.get()) {
                        case Entry.Certificate(String path) ->
                                certificate.map(Artifact::path).orElse(path);
                        case Entry.Acme _ -> ACME_DIRECTORY + "/site.pem";
                    };
            lines.add(
                    "bind %s%d ssl crt %s alpn h2,http/1.1".formatted(any, Entry.HTTPS_PORT, file));
        }
        if (platform.entry().ipv6().isPresent() && !platform.entry().address().v6()) {
            // With separate sockets, those of IPv4 stay open when IPv6 is added or removed.
            lines.addAll(
                    lines.stream()
                            .map(bind -> bind.replace("bind :", "bind [::]:") + " v6only")
                            .toList());
        }
        lines.addAll(clients().lines());
        lines.add(VALID_HOST);
        lines.add(VALID_TARGET);
        if (tls.isPresent()) {
            lines.add("http-request redirect scheme https code 308 if " + clients().usedHttp());
            lines.add(HSTS + clients().usedHttp());
        }
        lines.add("http-request del-header %s -m reg".formatted(ForwardingFields.URL));
        lines.add("http-request del-header %s -m reg".formatted(ForwardingFields.CLIENT));
        lines.add("option forwardfor");
        lines.add(scheme());
        lines.addAll(clients().proxiedScheme());
        return lines;
    }

    private String scheme() {
        return "http-request set-header X-Forwarded-Proto " + platform.entry().scheme();
    }

    /** Returns the section that leads a VCL program's requests to the applications. */
    String origin() {
        List<String> origin = new ArrayList<>(List.of("bind 127.0.0.1:" + Entry.ORIGIN_PORT));
        // The field must agree with the name under which the program stores the response.
        origin.add(FORWARDED_HOST);
        // The program may have removed the field.
        origin.add(scheme() + clients().unlessProxiedScheme());
        origin.addAll(routes());
        return section("frontend origin", origin);
    }

    /**
     * Requests go through the VCL program and back, or directly while it is down. They are buffered
     * before the program, because behind it all clients have one address.
     */
    private String aroundVcl() {
        int timeoutS =
                platform.applications().stream()
                        .flatMap(application -> application.routing().policy().timeoutS().stream())
                        .reduce(DEFAULT_TIMEOUT_S, Math::max);
        List<String> lines =
                new ArrayList<>(
                        List.of("timeout server %ds".formatted(timeoutS), clients().buffering()));
        lines.addAll(new RouteRules(platform.applications()).unbuffered());
        lines.add(checks(1));
        lines.add(SEND_HTTP_1_1);
        lines.add("server vcl 127.0.0.1:%d send-proxy-v2".formatted(Entry.VCL_PORT));
        lines.add("server direct 127.0.0.1:%d backup".formatted(Entry.ORIGIN_PORT));
        return section("backend cache", lines) + origin();
    }

    private List<String> routes() {
        return new RouteRules(platform.applications()).routes();
    }

    /** A VCL program decides about compression itself. */
    private List<String> requestRules(Application application) {
        RequestRules rules = new RequestRules(application.routing().policy());
        List<String> lines = new ArrayList<>(rules.lines());
        if (platform.entry().vcl().isEmpty()) {
            lines.addAll(rules.compression());
        }
        return lines;
    }

    private List<String> backend(Application application) {
        Application.Routing routing = application.routing();
        List<String> lines =
                new ArrayList<>(
                        application.single()
                                ? List.of(SINGLE_HOLD, SINGLE_CHECK)
                                : balancing(application));
        routing.sessionCookie()
                .filter(_ -> !application.single())
                .ifPresent(name -> lines.add("cookie %s prefix nocache".formatted(name)));
        lines.addAll(new PhpSessions(platform, application).cookieRules());
        lines.addAll(connectionReuse(application));
        lines.add(SEND_HTTP_1_1);
        lines.addAll(requestRules(application));
        if (platform.entry().vcl().isEmpty()) {
            lines.add(clients().buffering());
            lines.addAll(new RequestRules(routing.policy()).unbuffered(""));
        }
        if (platform.entry().cache()) {
            lines.add("http-request cache-use pages unless { req.hdr(cookie) -m found }");
            lines.addAll(STORE);
        }
        lines.add("option httpchk");
        // Without linger, a check resets its connection, which many servers log as an error.
        lines.add("http-check connect default linger");
        Application.HealthCheck health = routing.health();
        StringBuilder request =
                new StringBuilder(
                        "http-check send meth GET uri %s ver HTTP/1.1"
                                .formatted(ShellQuoting.quoted(health.path())));
        Instance.checkFields(routing.host().orElse("localhost"), platform.entry().scheme())
                .forEach((name, value) -> request.append(" hdr %s %s".formatted(name, value)));
        lines.add(request.toString());
        lines.add(
                checks(health.intervalS()) + health.port().map(port -> " port " + port).orElse(""));
        if (application.single()) {
            lines.add(singleServer(application, application.port()));
            return lines;
        }
        for (String machine : application.on()) {
            application.ports().forEach(port -> lines.add(server(application, machine, port)));
        }
        return lines;
    }

    /**
     * What an application sends beyond the end of a response would be read as the next response on
     * that connection, so no other client may use it. The connections of a proxy in front carry
     * many clients. A PHP instance's web server is Aplomb, which sends no surplus.
     */
    private List<String> connectionReuse(Application application) {
        if (application.program() instanceof Program.Php) {
            return List.of();
        }
        ClientPolicy clients = platform.entry().clients();
        boolean proxied = !clients.trustedProxies().isEmpty() && !clients.proxyProtocol();
        return List.of(
                proxied || platform.entry().vcl().isPresent()
                        ? "option http-server-close"
                        : "http-reuse never");
    }

    private static List<String> balancing(Application application) {
        List<String> lines = new ArrayList<>(List.of("balance roundrobin", "option hold 10s"));
        if (application.routing().eject()) {
            lines.add(EJECTION);
        }
        return lines;
    }

    private List<String> fileServers(Application application, int port) {
        List<String> lines = balancing(application);
        lines.add("option httpchk GET " + FileServerText.HEALTH);
        lines.add(checks(1));
        lines.addAll(requestRules(application));
        for (String machine : application.on()) {
            lines.add(
                    "server %s-%d %s"
                            .formatted(machine, port, endpoint(platform.address(machine), port)));
        }
        return lines;
    }

    /**
     * The first refused connection takes a server down. With tcp-ut, a request on an idle
     * connection to a machine that has lost its power does not wait for the server timeout. The
     * interval also limits a check's wait for its connection, so it is at least {@link
     * #CONNECT_MS}. Two checks then outlast a loss of all packets for 2 s.
     */
    private static String checks(int intervalS) {
        return ("default-server check inter %dms max-inter 10s fastinter 200ms downinter 500ms fall 2 rise 1"
                        + " observe layer4 error-limit 1 on-error mark-down tcp-ut 5s")
                .formatted(Math.max(intervalS * 1_000L, CONNECT_MS));
    }

    private String server(Application application, String machine, int port) {
        String name = machine + "-" + port;
        boolean sticky =
                application.routing().sessionCookie().isPresent()
                        || new PhpSessions(platform, application).needsCookie();
        return "server %s %s%s%s"
                .formatted(
                        name,
                        endpoint(platform.address(machine), port),
                        sticky ? " cookie " + name : "",
                        application.spare().contains(machine) ? " backup" : "");
    }

    static String section(String header, List<String> lines) {
        return lines.stream()
                .map(line -> "    " + line + "\n")
                .collect(Collectors.joining("", "\n" + header + "\n", ""));
    }
}
