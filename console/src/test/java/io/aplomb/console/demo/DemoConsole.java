package io.aplomb.console.demo;

import io.aplomb.console.Console;
import io.aplomb.console.Settings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Serves the fake platform on a loopback port: {@code DemoConsole PORT DIRECTORY}. Pages in a class path directory are reread on every request, so with {@code console/src/main/resources} first on the class path, edits show on the next reload. */
public final class DemoConsole {

    private DemoConsole() {}

    /** Serves until interrupted. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[1]);
        var address =
                new InetSocketAddress(
                        InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0]));
        Console console =
                Console.start(
                        new Settings(address, Optional.empty(), folder, List.of()),
                        new FakePlatform(System::currentTimeMillis));
        String token = Files.readString(folder.resolve("admin-token")).strip();
        System.out.println("http://localhost:" + console.address().getPort() + "/  " + token);
        Thread.currentThread().join();
    }
}
