package io.aplomb.platform.cli;

import io.aplomb.console.access.Role;
import io.aplomb.daemon.console.ConsoleCommand;
import io.aplomb.daemon.console.SocketRelay;
import io.aplomb.host.process.ListenAddress;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * A console on a machine, which a browser on this computer reaches through the standard streams of
 * {@code ssh} or of a lab.
 *
 * @param address the loopback address on this computer
 */
public record ConsoleTunnel(InetSocketAddress address, PrintStream out) {
    /** The arguments of {@code aplomb} on the machine. */
    public static final List<String> ARGUMENTS = List.of(ConsoleCommand.NAME, ConsoleCommand.STDIO);

    /** More than any login script prints. */
    private static final int MAX_GREETING_BYTES = 1 << 20;

    /** Returns whether a command line serves the console. */
    public static boolean isNeeded(Invocation invocation) {
        return invocation.command().equals(ConsoleCommand.NAME)
                && invocation.operands().isEmpty()
                && !invocation.has("--snapshot");
    }

    /** Returns the tunnel of a command line. Its default is any free port. */
    public static ConsoleTunnel of(Invocation invocation, PrintStream out) throws IOException {
        List<String> rest = new ArrayList<>(invocation.tokens());
        InetSocketAddress address =
                ListenAddress.parse(Invocation.remove(rest, "--listen").orElse("127.0.0.1:0"))
                        .filter(parsed ->
                                parsed.getAddress().isLoopbackAddress()
                                        && parsed.getAddress() instanceof Inet4Address)
                        .orElseThrow(() ->
                                new IOException(
                                        "for the console of another machine, --listen needs 127.0.0.1:PORT"));
        if (rest.size() > 1) {
            throw new IOException("the console of another machine has no option " + rest.get(1));
        }
        return new ConsoleTunnel(address, out);
    }

    /**
     * Serves until this process is interrupted or the console ends, and returns the exit code.
     *
     * @param console runs {@code aplomb} with the {@link #ARGUMENTS} on the machine
     */
    public int run(String machine, ProcessBuilder console)
            throws IOException, InterruptedException {
        try (ServerSocket listener = listen()) {
            Process process = console.redirectError(Redirect.INHERIT).start();
            try (DataInputStream in = new DataInputStream(process.getInputStream())) {
                for (int count = 0; count < MAX_GREETING_BYTES && in.readByte() != 0; ) {
                    count++;
                }
                Role role =
                        Role.of(in.readUTF())
                                .orElseThrow(() ->
                                        new IOException(machine + " has not started a console"));
                String url =
                        "http://%s:%d/"
                                .formatted(
                                        address.getAddress().getHostAddress(),
                                        listener.getLocalPort());
                out.printf(
                        "The console of %s is at %s%n%s%n",
                        machine, url, ConsoleCommand.loginNotice(role, url + in.readUTF()));
                new SocketRelay(in, process.getOutputStream()).forward(listener);
                out.printf(
                        "The console of %s has ended. Repeat the command to use the first machine that answers.%n",
                        machine);
                return Math.max(1, process.waitFor());
            } catch (EOFException refused) {
                return Math.max(1, process.waitFor()); // it has printed the reason
            } finally {
                process.destroy();
            }
        }
    }

    private ServerSocket listen() throws IOException {
        try {
            return new ServerSocket(address.getPort(), 0, address.getAddress());
        } catch (BindException taken) {
            throw new IOException(
                    "cannot listen at port %d of this computer; choose another, or remove --listen"
                            .formatted(address.getPort()),
                    taken);
        }
    }
}
