package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.AcmeCertificate;
import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.CertificateSearch;
import io.aplomb.balancer.model.LogRing;
import io.aplomb.balancer.model.PeersSection;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.model.TlsClient;
import io.aplomb.balancer.model.TlsServer;
import io.aplomb.balancer.model.TlsTuning;
import io.aplomb.balancer.transport.TlsContexts;
import io.aplomb.base.Check;
import io.aplomb.base.SourcePosition;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The TLS contexts of one configuration. Its files are read when it is made; {@link #change} puts
 * others in their place. Any thread.
 */
public final class LoadedTlsContexts implements TlsContexts {

    /** RFC 6066 section 3: no address, no port. */
    private static final Pattern HOST_NAME =
            Pattern.compile("(?![0-9.]+$)[^\\s:\\P{ASCII}\\p{Cntrl}]{1,255}");

    private final Map<TlsServer, Sites> ofBinds = new ConcurrentHashMap<>();
    private final Map<TlsClient, HeldContext> ofServers = new ConcurrentHashMap<>();
    private final Map<TlsClient, CheckTls> ofChecks = new ConcurrentHashMap<>();

    /** The settings of each server and peer: as often as there are such. */
    private final Queue<TlsClient> users = new ConcurrentLinkedQueue<>();

    /** Of servers that were given TLS by a command. */
    private final Set<TlsClient> standby = ConcurrentHashMap.newKeySet();

    /** Those whose authorities or revocations have changed since they were loaded. */
    private final Set<TlsClient> trustChanged = ConcurrentHashMap.newKeySet();

    private final List<Bind> binds;
    private final TlsTuning tuning;
    private final AlpnChallenges challenges = new AlpnChallenges();
    private final List<TicketKeyFile> ticketKeyFiles = new CopyOnWriteArrayList<>();
    private final Map<String, List<FileStamp>> stamps;
    private volatile TlsFiles files;
    private @Nullable CheckTls unverified;

    private LoadedTlsContexts(List<Bind> binds, TlsFileReader read, TlsTuning tuning) {
        this.tuning = tuning;
        this.binds = List.copyOf(binds);
        this.files = read.files();
        this.stamps = Map.copyOf(read.stamps());
    }

    /** A change of files that may turn out to be impossible. */
    interface Change {
        /**
         * @throws GeneralSecurityException when it cannot be; all stays as it is then
         */
        TlsFiles of(TlsFiles now) throws IOException, GeneralSecurityException;
    }

    /**
     * Reads every certificate the configuration names.
     *
     * @throws TlsLoadException for the first that cannot be used
     */
    public static LoadedTlsContexts load(ProxyConfig config) throws TlsLoadException {
        List<Bind> binds = new ArrayList<>();
        List<Other> others = new ArrayList<>();
        collect(config, binds, others);
        return load(
                config.acmeCertificates(),
                binds,
                others,
                config.global().tls().search(),
                config.global().tls().tuning());
    }

    /** For a {@link FileSurvey}: reads the same files, and makes nothing of them. */
    public static void survey(ProxyConfig config) {
        List<Bind> binds = new ArrayList<>();
        List<Other> others = new ArrayList<>();
        collect(config, binds, others);
        try {
            var _ = read(config.acmeCertificates(), binds, others, config.global().tls().search());
        } catch (TlsLoadException _) {
            // The proxy gets as far, and tells why.
        }
    }

    private static void collect(ProxyConfig config, List<Bind> binds, List<Other> others) {
        for (Proxy proxy : config.proxies()) {
            if (proxy.frontend() != null) {
                binds.addAll(proxy.frontend().binds());
            }
            if (proxy.backend() != null) {
                proxy.backend().servers().forEach(server -> others.add(Other.of(server)));
            }
        }
        config.logs().forwards().forEach(section -> binds.addAll(section.binds()));
        for (LogRing ring : config.logs().allRings()) {
            ring.receivers().forEach(each -> others.add(new Other(each.tls(), each.position())));
        }
        for (PeersSection section : config.peers().values()) {
            if (section.bind() != null) {
                binds.add(section.bind());
            }
            section.peers().forEach(peer -> others.add(new Other(peer.tls(), peer.position())));
        }
    }

    static LoadedTlsContexts load(List<Bind> binds, List<Server> servers) throws TlsLoadException {
        return load(
                List.of(),
                binds,
                servers.stream().map(Other::of).toList(),
                CertificateSearch.DEFAULT,
                TlsTuning.DEFAULT);
    }

    /** Who is spoken to, and the line that says how. */
    private record Other(@Nullable TlsClient tls, SourcePosition position) {
        static Other of(Server server) {
            return new Other(server.anyTls(), server.position());
        }
    }

    private static TlsFileReader read(
            List<AcmeCertificate> awaited,
            List<Bind> binds,
            List<Other> others,
            CertificateSearch search)
            throws TlsLoadException {
        TlsFileReader reader = new TlsFileReader(TlsFiles.none(search));
        for (AcmeCertificate each : awaited) {
            attempt(each, reader::read, each.position(), List.of(each.file()));
        }
        for (Bind bind : binds) {
            attempt(bind, reader::read);
        }
        for (Other other : others) {
            attempt(other, reader::read);
        }
        return reader;
    }

    private static LoadedTlsContexts load(
            List<AcmeCertificate> awaited,
            List<Bind> binds,
            List<Other> others,
            CertificateSearch search,
            TlsTuning tuning)
            throws TlsLoadException {
        TlsFileReader reader = read(awaited, binds, others, search);
        LoadedTlsContexts contexts = new LoadedTlsContexts(binds, reader, tuning);
        for (Bind bind : binds) {
            attempt(bind, contexts::add);
        }
        for (Other other : others) {
            attempt(other, contexts::add);
            contexts.serverAdded(other.tls());
        }
        return contexts;
    }

    /** What is done with the settings of a line. */
    private interface Step<T> {
        void take(T settings) throws IOException, GeneralSecurityException;
    }

    private static void attempt(Bind bind, Step<TlsServer> step) throws TlsLoadException {
        TlsServer settings = bind.tls();
        if (settings != null) {
            attempt(settings, step, bind.position(), TlsFiles.sources(settings));
        }
    }

    private static void attempt(Other other, Step<TlsClient> step) throws TlsLoadException {
        TlsClient settings = other.tls();
        if (settings != null) {
            List<String> named =
                    Stream.of(settings.caFile(), settings.crlFile(), settings.certificate())
                            .filter(Objects::nonNull)
                            .map(String::valueOf)
                            .toList();
            attempt(settings, step, other.position(), named);
        }
    }

    private static <T> void attempt(
            T settings, Step<T> step, SourcePosition position, List<String> named)
            throws TlsLoadException {
        try {
            step.take(settings);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw failure(position, named, e);
        }
    }

    private void add(TlsServer settings) throws IOException, GeneralSecurityException {
        if (!ofBinds.containsKey(settings)) {
            ofBinds.put(settings, new Sites(settings, files, tuning, ticketKeys(settings), null));
        }
    }

    private void add(TlsClient settings) throws IOException, GeneralSecurityException {
        if (!ofServers.containsKey(settings)) {
            ofServers.put(settings, ContextFactory.client(settings, files, tuning));
            ofChecks.put(settings, CheckTlsContexts.of(settings, files));
            // For WebSockets.
            add(settings.offering(Server.Protocol.HTTP_1));
            add(settings.offering(Server.Protocol.HTTP_2));
        }
    }

    /**
     * Makes ready for a server that came at run time; files that are in memory are not read again.
     *
     * @throws TlsLoadException when a file cannot be used
     */
    public synchronized void prepare(@Nullable TlsClient settings, SourcePosition position)
            throws TlsLoadException {
        Other other = new Other(settings, position);
        TlsFileReader reader = new TlsFileReader(files);
        attempt(other, reader::read);
        files = reader.files();
        attempt(other, this::add);
    }

    /** The files of these settings are in use by one more server. */
    public void serverAdded(@Nullable TlsClient settings) {
        if (settings != null) {
            users.add(settings);
        }
    }

    /** They are in use until the next reload, however often this is said. */
    public void keepInUse(TlsClient settings) {
        standby.add(settings);
    }

    /** Undoes {@link #serverAdded}. */
    public void serverDeleted(@Nullable TlsClient settings) {
        users.remove(settings);
    }

    /** The files in force. */
    TlsFiles files() {
        return files;
    }

    /** Listeners that name the same file share its keys. Null where no session is to be resumed. */
    private @Nullable TicketKeys ticketKeys(TlsServer settings)
            throws IOException, GeneralSecurityException {
        String name = settings.ticketKeys();
        if (settings.noTickets() && tuning.cachedSessions() == 0) {
            return null;
        }
        if (name == null || settings.noTickets()) {
            return RotatingTicketKeys.ofProcess(Duration.ofMillis(tuning.sessionLifetimeMs()));
        }
        for (TicketKeyFile file : ticketKeyFiles) {
            if (file.name().equals(name)) {
                return file;
            }
        }
        ticketKeyFiles.add(new TicketKeyFile(name));
        return ticketKeyFiles.getLast();
    }

    /** In the order of their ids. */
    List<TicketKeyFile> ticketKeyFiles() {
        return ticketKeyFiles;
    }

    /** What all listeners answer to an ACME authority. */
    public AlpnChallenges challenges() {
        return challenges;
    }

    /** The files as they were on disk when they were read. */
    Map<String, List<FileStamp>> stamps() {
        return stamps;
    }

    /** The lines whose listeners speak TLS. */
    List<Bind> binds() {
        return binds;
    }

    /** How servers are spoken to. */
    List<TlsClient> servers() {
        return Stream.concat(users.stream(), standby.stream()).toList();
    }

    /**
     * Changes files, wholly or not at all. Handshakes that begin afterwards see them; connections
     * that are there go on.
     *
     * @throws GeneralSecurityException when no listener or server could live with them
     */
    synchronized void change(Change change) throws IOException, GeneralSecurityException {
        TlsFiles next = change.of(files);
        Map<TlsServer, Sites> newBinds = new HashMap<>();
        for (TlsServer settings : ofBinds.keySet()) {
            newBinds.put(
                    settings,
                    new Sites(settings, next, tuning, ticketKeys(settings), ofBinds.get(settings)));
        }
        Map<TlsClient, HeldContext> newServers = new HashMap<>();
        Map<TlsClient, CheckTls> newChecks = new HashMap<>();
        for (TlsClient settings : ofServers.keySet()) {
            if (next.hasAllOf(settings) && !next.sameAs(files, settings)) {
                newServers.put(settings, ContextFactory.client(settings, next, tuning));
                newChecks.put(settings, CheckTlsContexts.of(settings, next));
            }
        }
        newServers.keySet().stream()
                .filter(settings -> !next.trustsAs(files, settings))
                .forEach(trustChanged::add);
        files = next;
        ofBinds.putAll(newBinds);
        ofServers.keySet().removeIf(settings -> !next.hasAllOf(settings));
        ofChecks.keySet().retainAll(ofServers.keySet());
        ofServers.putAll(newServers);
        ofChecks.putAll(newChecks);
    }

    /**
     * Puts a renewed certificate in the place of the former, in its file too, which only its owner
     * may read. Handshakes that begin afterwards see it.
     *
     * @param pem certificate, chain and key
     * @throws GeneralSecurityException when they do not belong together; all stays as it is then
     */
    public void renew(String file, String pem) throws IOException, GeneralSecurityException {
        PemBundle renewed = PemBundle.parse(pem).checked(file);
        SecretFile.write(Path.of(file), pem);
        change(now -> now.withCertificate(file, renewed));
    }

    /** From when until when a certificate is valid. */
    public record Validity(Instant from, Instant until) {}

    /** Of a certificate in use; null when it is a temporary one, or none. */
    public @Nullable Validity validity(String file) {
        PemBundle bundle = files.certificates().get(file);
        if (bundle == null
                || bundle.certificates().isEmpty()
                || !StartupFiles.exists(Path.of(file))) {
            return null;
        }
        X509Certificate own = bundle.certificates().getFirst();
        return new Validity(own.getNotBefore().toInstant(), own.getNotAfter().toInstant());
    }

    /** Whether the certificate of a file is for all these names. */
    public boolean covers(String file, List<String> names) {
        PemBundle bundle = files.certificates().get(file);
        return bundle != null
                && !bundle.certificates().isEmpty()
                && names.stream()
                        .allMatch(
                                name ->
                                        CertificateNames.covers(
                                                bundle.certificates().getFirst(), name));
    }

    /** As {@link #change}, and returns why it could not be done, null when it is. */
    @Nullable String attempt(Change change) {
        try {
            change(change);
            return null;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException impossible) {
            return impossible.getMessage() + "\n";
        }
    }

    @Override
    public ChannelHandler acceptedOn(Bind bind) {
        return new HelloReader(sitesOf(bind), challenges);
    }

    @Override
    public boolean admitsAs(Bind bind, TlsContexts former, Bind formerBind) {
        return former instanceof LoadedTlsContexts loaded
                && sitesOf(bind).admitsAs(loaded.sitesOf(formerBind));
    }

    @Override
    public boolean verifiesAs(TlsClient settings, TlsContexts former) {
        return former instanceof LoadedTlsContexts loaded
                && !loaded.trustChanged.contains(settings)
                && files.trustsAs(loaded.files, settings);
    }

    private Sites sitesOf(Bind bind) {
        TlsServer settings = Check.present(bind.tls(), "TLS settings of a bind line");
        return Check.present(ofBinds.get(settings), "TLS context of a bind line");
    }

    @Override
    public SslHandler connectingTo(
            TlsClient settings,
            ByteBufAllocator allocator,
            String server,
            @Nullable String serverName) {

        HeldContext context = Check.present(ofServers.get(settings), "TLS context of a server");
        String sent =
                serverName != null && HOST_NAME.matcher(serverName).matches() ? serverName : null;
        // A name that cannot be sent is still expected, unless 'verifyhost' names another.
        String expected = settings.verifyHost() == null ? serverName : sent;
        SslHandler handler =
                context.newHandler(
                        allocator,
                        PeerTrust.sessionKey(server, expected),
                        !settings.noReuse() && !settings.noTickets());
        if (sent != null) {
            EngineFacts.askFor(handler.engine(), sent);
        }
        if (settings.noTickets()) {
            EngineFacts.withoutTickets(handler.engine());
        }
        return handler;
    }

    /** What checks of a server speak TLS with, if they do. */
    public CheckTls checking(Server server) {
        TlsClient settings = server.anyTls();
        CheckTls own = settings == null ? null : ofChecks.get(settings);
        return own == null ? unverified() : own;
    }

    /** The same for others that block on a thread; null once a file of theirs was deleted. */
    public @Nullable CheckTls blocking(TlsClient settings) {
        return ofChecks.get(settings);
    }

    private synchronized CheckTls unverified() {
        CheckTls made = unverified == null ? CheckTlsContexts.unverified() : unverified;
        unverified = made;
        return made;
    }

    private static TlsLoadException failure(
            SourcePosition position, List<String> files, Exception cause) {
        String reason =
                switch (cause) {
                    case java.nio.file.NoSuchFileException missing ->
                            "no such file: " + missing.getFile();
                    case java.nio.file.AccessDeniedException denied ->
                            "permission denied: " + denied.getFile();
                    default -> String.join(", ", files) + ": " + cause.getMessage();
                };
        return new TlsLoadException(position, reason, cause);
    }
}
