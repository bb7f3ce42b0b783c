package io.aplomb.platform.node;

import io.aplomb.host.probe.Endpoint;
import io.aplomb.host.probe.HttpProbe;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.linux.UserDatabase;
import io.aplomb.platform.compile.Requirement;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The questions and small changes of the platform commands that concern this machine. */
final class LocalSystem {
    /** The search path of resource agents. */
    private static final String PATH =
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private static final int CHECK_TIMEOUT_MS = 2_000;
    private static final int BAD_REQUEST = 400;

    private LocalSystem() {}

    /** Returns those {@linkplain Requirement#anyOf signs} that this machine has. */
    static List<String> present(List<String> signs) {
        return signs.stream().filter(LocalSystem::has).toList();
    }

    private static boolean has(String sign) {
        if (sign.startsWith(Requirement.USER)) {
            return UserDatabase.user(sign.substring(Requirement.USER.length())).isPresent();
        }
        if (!sign.startsWith("/")) {
            return ProcessRunner.find(sign, PATH).isPresent();
        }
        Matcher glob = Pattern.compile("(.*)/([^/]*\\*[^/]*)/(.*)").matcher(sign);
        return glob.matches()
                ? hasMatch(Path.of(glob.group(1) + "/"), glob.group(2), glob.group(3))
                : Files.exists(Path.of(sign));
    }

    private static boolean hasMatch(Path parent, String glob, String rest) {
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(parent, glob)) {
            for (Path each : directories) {
                if (Files.exists(each.resolve(rest))) {
                    return true;
                }
            }
            return false;
        } catch (IOException absent) {
            return false;
        }
    }

    static void own(Path directory, List<String> accounts) throws IOException {
        UserDatabase.User owner =
                accounts.stream()
                        .flatMap(name -> UserDatabase.user(name).stream())
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        new IOException(
                                                "there is no account " + accounts.getFirst()));
        Files.createDirectories(directory);
        Files.setAttribute(directory, "unix:uid", owner.id(), LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(directory, "unix:gid", owner.group(), LinkOption.NOFOLLOW_LINKS);
    }

    static void createFile(Path file) throws IOException {
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            Files.createFile(file);
        }
    }

    /** Makes the same request as the balancers' health check. */
    static Optional<String> check(URI page, String host) {
        String request =
                "GET %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n"
                        .formatted(page.getRawPath(), host);
        try (Socket socket =
                Endpoint.of(page.getHost(), page.getPort(), CHECK_TIMEOUT_MS).connect()) {
            int status = HttpProbe.fetchBody(socket, request).status();
            return status < BAD_REQUEST
                    ? Optional.empty()
                    : Optional.of("%s has the status %d".formatted(page, status));
        } catch (IOException failed) {
            return Optional.of(page + ": " + failed.getMessage());
        }
    }
}
