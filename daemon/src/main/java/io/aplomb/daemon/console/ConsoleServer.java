package io.aplomb.daemon.console;

import io.aplomb.console.Console;
import io.aplomb.console.ConsoleSettings;
import io.aplomb.console.access.Sessions;
import io.aplomb.daemon.access.MachineAccess;
import io.aplomb.daemon.platform.AplombPlatform;
import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running console, in the daemon or in {@code aplomb console}. Thread-safe. */
public final class ConsoleServer implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.console");

    private final Prepared prepared;
    private final Console console;

    /** A console whose certificate is loaded, and which does not listen yet. */
    public static final class Prepared {
        private final ConsoleSettings settings;
        private final String certificateNotice;
        private final MachineAccess access;

        private Prepared(ConsoleSettings settings, String certificateNotice, MachineAccess access) {
            this.access = access;
            this.settings = settings;
            this.certificateNotice = certificateNotice;
        }

        /** Starts listening. If there is no token yet, it creates one for the administrator. */
        public ConsoleServer start(AplombPlatform platform) throws IOException {
            access.tokens().createInitialToken();
            return listen(platform);
        }

        /** Starts listening, for someone who logs in with an invitation. */
        ConsoleServer listen(AplombPlatform platform) throws IOException {
            try {
                return new ConsoleServer(
                        this, Console.start(settings, platform, access.tokens(), access.audit()));
            } catch (BindException refused) {
                throw ConsoleErrors.of(refused, settings.address());
            }
        }
    }

    private ConsoleServer(Prepared prepared, Console console) {
        this.prepared = prepared;
        this.console = console;
    }

    /** Loads or creates the certificate. */
    public static Prepared prepare(ConsoleOptions options, Map<String, String> environment)
            throws IOException {
        Path directory = MachineAccess.directory(environment);
        Optional<ConsoleCertificate> certificate = certificate(options, directory);
        return new Prepared(
                new ConsoleSettings(
                        options.address(),
                        certificate.map(ConsoleCertificate::context),
                        directory,
                        options.hosts()),
                certificate.map(ConsoleCertificate::notice).orElse(""),
                new MachineAccess(environment, warning -> LOG.warn("{}", warning)));
    }

    /**
     * Selects the certificate. Non-loopback addresses always use TLS, so that tokens never cross
     * the network in clear text.
     */
    private static Optional<ConsoleCertificate> certificate(ConsoleOptions options, Path directory)
            throws IOException {
        if (options.certificate().isPresent()) {
            return Optional.of(ConsoleCertificate.of(options.certificate().get()));
        }
        return options.address().getAddress().isLoopbackAddress()
                ? Optional.empty()
                : Optional.of(ConsoleCertificate.selfSigned(directory));
    }

    /** Returns the listening address. */
    InetSocketAddress address() {
        return console.address();
    }

    /** Returns the fragment of a link that logs someone in. It must not go to a log. */
    String invitation(Sessions.Owner owner) {
        return console.invitation(owner);
    }

    /** Returns the URL to open in a browser. */
    String url() {
        return ConsoleAddress.url(console.address(), prepared.settings.tls().isPresent());
    }

    /** Returns the lines that explain how to reach the console. */
    public List<String> notices() throws IOException {
        List<String> lines = new ArrayList<>(List.of("The console is at " + url()));
        prepared.access
                .tokens()
                .initialTokenFile()
                .ifPresent(file ->
                        lines.add("The administrator's token, to log in with, is in " + file));
        if (!prepared.certificateNotice.isEmpty()) {
            lines.add(prepared.certificateNotice);
        }
        return lines;
    }

    @Override
    public void close() throws IOException {
        console.close();
    }
}
