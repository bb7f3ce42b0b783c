package io.aplomb.cache.varnishd;

import static java.util.Objects.requireNonNullElse;

import io.aplomb.balancer.engine.ServerOptions;
import io.aplomb.balancer.transport.Transport;
import io.aplomb.cache.vcl.syntax.SourceFile;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.Daemon;
import io.aplomb.host.process.PidFile;
import io.aplomb.host.process.Privileges;
import io.aplomb.host.process.ProcessSignals;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One invocation of {@code aplomb cache} with varnishd's options. The exit code is 0, or 2 for a
 * failure, as varnishd's is.
 */
public final class VarnishdRun {
    private static final Logger LOG = LoggerFactory.getLogger(VarnishdRun.class);
    private static final int OK = 0;
    private static final int FAILED = 2;
    private static final int SECRET_BYTES = 256;

    private final Map<String, String> environment;
    private final Supplier<ProcessSignals> signals;
    private final PrintStream out;
    private final PrintStream err;
    private final String version;

    /**
     * @param signals installs the signal handlers; called once, before anything is opened
     */
    public VarnishdRun(
            Map<String, String> environment,
            Supplier<ProcessSignals> signals,
            PrintStream out,
            PrintStream err,
            String version) {
        this.environment = Map.copyOf(environment);
        this.signals = signals;
        this.out = out;
        this.err = err;
        this.version = version;
    }

    /** Runs until the cache is stopped, and returns the exit code. */
    public int run(List<String> arguments) {
        if (arguments.isEmpty() || Set.of("--help", "-?").contains(arguments.getFirst())) {
            out.println(Options.USAGE);
            return arguments.isEmpty() ? FAILED : OK;
        }
        try {
            run(Options.parse(arguments));
            return OK;
        } catch (CommandException | IOException refused) {
            String reason =
                    refused instanceof CommandException command
                            ? command.reason()
                            : refused.toString();
            if (!reason.isEmpty()) {
                err.println("Error: " + reason);
            }
            return FAILED;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    private void run(Options options) throws CommandException, IOException, InterruptedException {
        if (options.has('V')) {
            err.println("varnishd (aplomb-" + version + "), for VCL 4.0 and 4.1 as in Varnish 7.1");
            return;
        }
        Optional<Daemon.Child> child = Daemon.child(environment);
        if (!options.has('F') && !options.has('C') && child.isEmpty()) {
            if (Daemon.launch() instanceof Daemon.LaunchResult.Failed(String reason)) {
                throw new CommandException(reason);
            }
            return;
        }
        options.notices.forEach(notice -> err.println("Notice: " + notice));
        Optional<Privileges.Identity> user = user(options);
        Programs programs = new Programs(options, environment);
        err.print(programs.load("boot", bootFile(options, programs)));
        programs.use("boot");
        if (options.has('C')) {
            CacheService.compile(
                    BalancerText.of(options, programs.parameters(), programs.backends()));
        } else {
            serve(options, programs, user, child);
        }
    }

    private static SourceFile bootFile(Options options, Programs programs) throws CommandException {
        if (options.has('b')) {
            String backend = options.value('b').orElseThrow();
            return new SourceFile(
                    "<-b argument>",
                    "vcl 4.1;\nbackend default { .%s = \"%s\"; }\n"
                            .formatted(backend.startsWith("/") ? "path" : "host", backend));
        }
        String file = options.value('f').orElseThrow();
        return programs.source(file)
                .orElseThrow(() -> new CommandException("cannot read the -f file '" + file + "'"));
    }

    /**
     * Returns the user of {@code -j}. Without the option, root changes to {@code varnish} if it
     * exists.
     */
    private static Optional<Privileges.Identity> user(Options options) throws CommandException {
        String jail = options.value('j').orElse("unix");
        Matcher unix =
                Pattern.compile("unix(?:,(?:user|workuser)=([^,]+)|,ccgroup=[^,]+)*").matcher(jail);
        if (jail.equals("none")) {
            return Optional.empty();
        }
        if (!unix.matches()) {
            throw new CommandException("-j " + jail + ": expected none or unix[,user=NAME]");
        }
        Privileges.Identity identity =
                new Privileges.Identity(requireNonNullElse(unix.group(1), "varnish"), null, -1, -1);
        try {
            return Privileges.targetUid(identity).isPresent()
                    ? Optional.of(identity)
                    : Optional.empty();
        } catch (IOException unknown) {
            if (options.has('j')) {
                throw new CommandException("-j " + jail + ": " + unknown.getMessage(), unknown);
            }
            return Optional.empty();
        }
    }

    private void serve(
            Options options,
            Programs programs,
            Optional<Privileges.Identity> user,
            Optional<Daemon.Child> child)
            throws CommandException, IOException, InterruptedException {
        ProcessSignals requests = signals.get();
        try (EventJournal events = EventJournal.open(environment, "cache")) {
            CacheService service =
                    new CacheService(
                            options,
                            programs,
                            new ServerOptions(0, Transport.best(), version, events));
            Commands commands = new Commands(options, programs, service);
            try (ManagementPort _ = managementPort(options, commands)) {
                if (options.has('I')) {
                    runScript(Path.of(options.value('I').orElseThrow()), commands);
                }
                if (options.has('P')) {
                    PidFile.write(Path.of(options.value('P').orElseThrow()));
                }
                if (user.isPresent()) {
                    Privileges.drop(user.get()).ifPresent(LOG::warn);
                }
                if (child.isPresent()) {
                    child.get().ready();
                }
                handleSignals(requests, options, commands);
            } finally {
                service.server().stop();
                service.server().awaitEnd();
            }
        }
    }

    private static void handleSignals(ProcessSignals requests, Options options, Commands commands)
            throws InterruptedException {
        for (ProcessSignals.Request request = requests.take();
                request != ProcessSignals.Request.STOP;
                request = requests.take()) {
            if (request == ProcessSignals.Request.RELOAD && options.has('f')) {
                try {
                    LOG.info("{}", commands.reload(options.value('f').orElseThrow()));
                } catch (CommandException refused) {
                    LOG.error("the active VCL stays in use: {}", refused.reason());
                }
            }
        }
    }

    /** As in varnishd, a command that starts with a hyphen may fail. */
    private static void runScript(Path file, Commands commands)
            throws IOException, CommandException {
        InputStream in = new ByteArrayInputStream(Files.readAllBytes(file));
        for (List<String> words = CommandWords.read(in, ManagementPort.MAX_COMMAND_BYTES);
                words != null;
                words = CommandWords.read(in, ManagementPort.MAX_COMMAND_BYTES)) {
            if (words.isEmpty()) {
                continue;
            }
            boolean optional = words.getFirst().startsWith("-");
            words.set(0, words.getFirst().substring(optional ? 1 : 0));
            try {
                commands.run(words);
            } catch (CommandException refused) {
                if (!optional) {
                    throw new CommandException(
                            file + ": " + words.getFirst() + ": " + refused.reason(), refused);
                }
            }
        }
    }

    private static @Nullable ManagementPort managementPort(Options options, Commands commands)
            throws CommandException {
        String address = options.value('T').orElse("none");
        if (address.equals("none")) {
            return null;
        }
        Listen listen = Listen.parse(address, 0);
        if (listen.isUnix() || listen.port() > 0xFFFF) {
            throw new CommandException("-T " + address + ": expected address:port");
        }
        try {
            return new ManagementPort(
                    listen.host().isEmpty()
                            ? new InetSocketAddress(listen.port())
                            : new InetSocketAddress(listen.host(), listen.port()),
                    secret(options),
                    commands);
        } catch (IOException e) {
            throw new CommandException("-T " + address + ": " + e, e);
        }
    }

    /**
     * Reads the secret of {@code -S}, or else creates {@code _.secret} in the working directory.
     */
    private static byte @Nullable [] secret(Options options) throws IOException {
        if (options.has('S')) {
            String name = options.value('S').orElseThrow();
            return name.equals("none") ? null : Files.readAllBytes(Path.of(name));
        }
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        Path file =
                Files.createDirectories(
                                Path.of("/var/lib/varnish")
                                        .resolve(options.value('n').orElse("varnishd")))
                        .resolve("_.secret");
        Files.deleteIfExists(file);
        Files.write(
                Files.createFile(
                        file,
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rw-------"))),
                secret);
        return secret;
    }
}
