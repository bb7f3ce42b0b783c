package io.aplomb.daemon.console;

import io.aplomb.base.command.Arguments;
import io.aplomb.console.access.Caller;
import io.aplomb.console.access.Role;
import io.aplomb.console.access.Sessions;
import io.aplomb.console.access.TokenStore;
import io.aplomb.daemon.access.MachineAccess;
import io.aplomb.daemon.platform.AplombPlatform;
import io.aplomb.host.process.ListenAddress;
import io.aplomb.host.process.ProcessSignals;
import io.aplomb.host.rpc.Json;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The {@code aplomb console} command, which serves the web console and manages its tokens. */
public final class ConsoleCommand {

    /** The command name. */
    public static final String NAME = "console";

    /**
     * The internal option that serves a {@link SocketRelay} on the standard streams. The output
     * begins with a null byte, which ends any text of a login script, and then has the caller's
     * role and the fragment of a login link, as by {@link DataOutputStream#writeUTF}.
     */
    public static final String STDIO = "--stdio";

    /** The internal option that names the credential, by its hash, whose owner gets that link. */
    public static final String CREDENTIAL = "--credential";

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

    /** Runs the command; the server runs until it receives a signal. Returns 1 on failure. */
    public int run(Arguments command) {
        try {
            if (command.name().equals(ConsoleSpec.ROTATE)) {
                out.println(ConsoleCertificate.renew(MachineAccess.directory(environment)));
                out.flush();
            } else if (!command.name().equals(NAME)) {
                new TokenCommandRunner(access(), userName(), out).run(command);
            } else if (command.has(ConsoleSpec.SNAPSHOT_OPTION)) {
                out.println(Json.write(new AplombPlatform(environment).snapshot()));
                out.flush();
            } else if (command.has(STDIO)) {
                serveTunnel(command);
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

    private MachineAccess access() {
        return new MachineAccess(environment, warning -> err.println("Warning: " + warning));
    }

    /** Whoever can run this command can also create any token. */
    private Sessions.Owner administrator() {
        return () -> Optional.of(new Caller(userName(), Role.ADMIN));
    }

    /** Returns the sentence that presents a login link. */
    public static String loginNotice(Role role, String link) {
        return "This link logs you in as %s, once and within ten minutes: %s"
                .formatted(role == Role.ADMIN ? "administrator" : role.label(), link);
    }

    private void serveTunnel(Arguments command) throws IOException {
        TokenStore tokens = access().tokens();
        Optional<String> hash = command.value(CREDENTIAL);
        Sessions.Owner owner =
                hash.isPresent() ? () -> tokens.holderOfHash(hash.get()) : administrator();
        Role role =
                owner.caller()
                        .orElseThrow(() -> new IOException("the key has been removed"))
                        .role();
        ConsoleOptions options =
                new ConsoleOptions(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        Optional.empty(),
                        List.of());
        try (ConsoleServer server =
                ConsoleServer.prepare(options, environment)
                        .listen(new AplombPlatform(environment))) {
            // The usual stream filters control characters.
            DataOutputStream raw = new DataOutputStream(new FileOutputStream(FileDescriptor.out));
            raw.write(0);
            raw.writeUTF(role.label());
            raw.writeUTF(server.invitation(owner));
            new SocketRelay(System.in, raw).serve(server.address());
        }
    }

    private void serve(Arguments command) throws IOException, InterruptedException {
        ProcessSignals requests = signals.get();
        ConsoleOptions options =
                new ConsoleOptions(
                        address(command),
                        Optional.of(command.value(ConsoleSpec.CERTIFICATE, ""))
                                .filter(file -> !file.isEmpty())
                                .map(Path::of),
                        command.list(ConsoleSpec.HOST));
        try (ConsoleServer server =
                ConsoleServer.prepare(options, environment)
                        .start(new AplombPlatform(environment))) {
            List<String> lines = new ArrayList<>(server.notices());
            lines.add(
                    1, loginNotice(Role.ADMIN, server.url() + server.invitation(administrator())));
            lines.forEach(out::println);
            out.flush();
            while (requests.take() == ProcessSignals.Request.RELOAD) {
                err.println("aplomb console: there is nothing to reload");
            }
        }
    }

    private static InetSocketAddress address(Arguments command) throws IOException {
        String listen = command.value(ConsoleSpec.LISTEN, ConsoleSpec.DEFAULT_ADDRESS);
        return ListenAddress.parse(listen)
                .orElseThrow(() ->
                        new IOException(
                                "%s needs ADDRESS:PORT, such as %s, not '%s'"
                                        .formatted(
                                                ConsoleSpec.LISTEN,
                                                ConsoleSpec.DEFAULT_ADDRESS,
                                                listen)));
    }
}
