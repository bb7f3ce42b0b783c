package io.aplomb.console.demo;

import io.aplomb.console.Console;
import io.aplomb.console.ConsoleSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Serves the fake platform on a loopback port: {@code DemoConsole PORT DIRECTORY}. Pages in a class
 * path directory are reread on every request, so with {@code console/src/main/resources} first on
 * the class path, edits show on the next reload.
 */
public final class DemoConsole {

    private DemoConsole() {}

    /** Serves until interrupted. */
    public static void main(String[] arguments) throws Exception {
        Path directory = Path.of(arguments[1]);
        var address =
                new InetSocketAddress(
                        InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0]));
        Console console =
                Console.start(
                        new ConsoleSettings(address, Optional.empty(), directory, List.of()),
                        new FakePlatform(System::currentTimeMillis));
        String token = Files.readString(directory.resolve("admin-token")).strip();
        System.out.println("http://localhost:" + console.address().getPort() + "/  " + token);
        Thread.currentThread().join();
    }
}
