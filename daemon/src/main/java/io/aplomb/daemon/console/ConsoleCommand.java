package io.aplomb.daemon.console;

import io.aplomb.console.Console;
import io.aplomb.console.ConsoleSettings;
import io.aplomb.console.access.TokenStore;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.host.process.ListenAddress;
import io.aplomb.host.process.ProcessSignals;
import io.aplomb.host.process.StateLocation;
import java.io.IOException;
import java.io.PrintStream;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The {@code aplomb console} command, which serves the web console and manages its tokens. */
public final class ConsoleCommand {

    /** The command name. */
    public static final String NAME = "console";

    private static final int OK = 0;
    private static final int FAILED = 1;

    private final Map<String, String> environment;
    private final Supplier<ProcessSignals> signals;
    private final PrintStream out;
    private final PrintStream err;

    /**
     * @param environment locates this machine's processes and its daemon
     * @param signals installs the signal handlers; called once, before anything is opened
     */
    public ConsoleCommand(
            Map<String, String> environment,
            Supplier<ProcessSignals> signals,
            PrintStream out,
            PrintStream err) {
        this.environment = environment;
        this.signals = signals;
        this.out = out;
        this.err = err;
    }

    /** Returns the command-line syntax. */
    public static CommandSpec spec() {
        return ConsoleSpec.console();
    }

    /** Runs the command; the server runs until it receives a signal. Returns 1 on failure. */
    public int run(ParseResult command) {
        try {
            if (command.hasSubcommand()) {
                new TokenCommandRunner(directory(), userName(), out).run(command.subcommand());
            } else if (command.hasMatchedOption(ConsoleSpec.SNAPSHOT_OPTION)) {
                out.println(PlatformJson.write(new AplombPlatform(environment).snapshot()));
                out.flush();
            } else {
                serve(command);
            }
            return OK;
        } catch (IOException refused) {
            err.println("aplomb console: " + ConsoleErrors.text(refused));
            return FAILED;
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    private String userName() {
        return environment.getOrDefault(
                "SUDO_USER", environment.getOrDefault("USER", System.getProperty("user.name", "")));
    }

    /** Returns the directory for the console's tokens and audit log. */
    private Path directory() throws IOException {
        return StateLocation.of(environment)
                .orElseThrow(() -> new IOException("there is no HOME to keep tokens in"))
                .resolve("console");
    }

    private void serve(ParseResult command) throws IOException, InterruptedException {
        ProcessSignals requests = signals.get();
        InetSocketAddress address = address(command);
        Path directory = directory();
        Optional<ConsoleCertificate> certificate = certificate(command, address, directory);
        ConsoleSettings settings =
                new ConsoleSettings(
                        address,
                        certificate.map(ConsoleCertificate::context),
                        directory,
                        command.matchedOptionValue(ConsoleSpec.HOST, List.of()));
        try (Console console = Console.start(settings, new AplombPlatform(environment))) {
            String url = ConsoleAddress.url(console.address(), certificate.isPresent());
            out.println("The console is at " + url);
            console.invitation()
                    .ifPresent(
                            fragment ->
                                    out.println(
                                            "This link logs you in as administrator, once and"
                                                    + " within ten minutes: "
                                                    + url
                                                    + fragment));
            Path token = directory.resolve(TokenStore.FIRST_TOKEN_FILE);
            if (Files.exists(token)) {
                out.println("The administrator's token, to log in with, is in " + token);
            }
            certificate
                    .map(ConsoleCertificate::notice)
                    .filter(about -> !about.isEmpty())
                    .ifPresent(out::println);
            out.flush();
            while (requests.take() == ProcessSignals.Request.RELOAD) {
                err.println("aplomb console: there is nothing to reload");
            }
        } catch (BindException refused) {
            throw ConsoleErrors.of(refused, address);
        }
    }

    private static InetSocketAddress address(ParseResult command) throws IOException {
        String listen = command.matchedOptionValue(ConsoleSpec.LISTEN, ConsoleSpec.DEFAULT_ADDRESS);
        return ListenAddress.parse(listen)
                .orElseThrow(
                        () ->
                                new IOException(
                                        "%s needs ADDRESS:PORT, such as %s, not '%s'"
                                                .formatted(
                                                        ConsoleSpec.LISTEN,
                                                        ConsoleSpec.DEFAULT_ADDRESS,
                                                        listen)));
    }

    /**
     * Selects the certificate. Non-loopback addresses always use TLS, so that tokens never cross
     * the network in clear text.
     */
    private static Optional<ConsoleCertificate> certificate(
            ParseResult command, InetSocketAddress address, Path directory) throws IOException {
        String file = command.matchedOptionValue(ConsoleSpec.CERTIFICATE, "");
        if (!file.isEmpty()) {
            return Optional.of(ConsoleCertificate.of(Path.of(file)));
        }
        return address.getAddress().isLoopbackAddress()
                ? Optional.empty()
                : Optional.of(ConsoleCertificate.selfSigned(directory));
    }
}
