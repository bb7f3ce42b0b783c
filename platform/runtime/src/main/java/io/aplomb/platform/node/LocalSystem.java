package io.aplomb.platform.node;

import io.aplomb.base.net.IpAddress;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.probe.Endpoint;
import io.aplomb.host.probe.HttpProbe;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.linux.UserDatabase;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.Language;
import io.aplomb.platform.compile.Requirement;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The questions and small changes of the platform commands that concern this machine. */
final class LocalSystem {

    private static final int CHECK_TIMEOUT_MS = 2_000;
    private static final int BAD_REQUEST = 400;

    private LocalSystem() {}

    /** Returns those {@linkplain Requirement#anyOf signs} that this machine has. */
    static List<String> present(List<String> signs) throws IOException, InterruptedException {
        List<String> found = new ArrayList<>();
        for (String each : signs) {
            if (has(each)) {
                found.add(each);
            }
        }
        return found;
    }

    private static boolean has(String sign) throws IOException, InterruptedException {
        if (sign.equals(Requirement.DAEMON)) {
            return true;
        }
        if (sign.startsWith(Requirement.USER)) {
            String[] account = sign.substring(Requirement.USER.length()).split(":", 3);
            return account.length == 1
                    ? UserDatabase.user(account[0]).isPresent()
                    : Accounts.exists(
                            account[0],
                            Integer.parseInt(account[1]),
                            sign.endsWith(Requirement.RANGE));
        }
        if (sign.startsWith(Requirement.PACKAGE)) {
            String script = "sign=$1; if %s; then echo yes; fi".formatted(Requirement.PACKAGE_TEST);
            return !SystemPrograms.run("/bin/sh", "-c", script, "sh", sign).isEmpty();
        }
        if (Language.of(sign).isPresent()) {
            String script = "sign=$1 PATH=$2; if %s; then echo yes; fi".formatted(Language.TEST);
            return !SystemPrograms.run(
                            "/bin/sh", "-c", script, "sh", sign, SystemPrograms.SEARCH_PATH)
                    .isEmpty();
        }
        if (!sign.startsWith("/")) {
            return ProcessRunner.find(sign, SystemPrograms.SEARCH_PATH).isPresent();
        }
        Matcher glob = Pattern.compile("(.*)/([^/]*\\*[^/]*)/(.*)").matcher(sign);
        return glob.matches()
                ? hasMatch(Path.of(glob.group(1) + "/"), glob.group(2), glob.group(3))
                : Files.exists(Path.of(sign));
    }

    /** Returns the lines of os-release(5) that name the operating system and its release. */
    static String systemRelease() throws IOException {
        Path file = Path.of("/etc/os-release");
        return Files.exists(file)
                ? Files.readString(file)
                        .lines()
                        .filter(line -> line.startsWith("ID=") || line.startsWith("VERSION_ID="))
                        .collect(Collectors.joining("\n"))
                : "";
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

    /**
     * Creates a directory and its parents unless they exist, so that all accounts can enter them
     * whatever the daemon's umask. The steps of an {@code apply} call this concurrently.
     *
     * @throws IOException if an account other than root can change what it contains
     */
    static synchronized void createRootDirectory(Path directory) throws IOException {
        SystemAccount other = SystemAccount.controlling(directory);
        if (other.switched()) {
            throw new IOException(
                    "the account %s controls %s; give that directory and its parents to root"
                            .formatted(other.name(), directory));
        }
        if (!Files.isDirectory(directory)) {
            createRootDirectory(Objects.requireNonNull(directory.getParent()));
            Files.setPosixFilePermissions(
                    Files.createDirectory(directory), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    /** Implements {@link MachineClient#own}. */
    static void own(MachineClient.Ownership request) throws IOException {
        Path directory = request.directory();
        if (request.restored() && Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            SystemAccount owner = firstExisting(request.accounts());
            int former = (int) Files.getAttribute(directory, "unix:uid", LinkOption.NOFOLLOW_LINKS);
            if (former != 0 && former != owner.uid()) {
                throw new IOException(
                        "the restored files belong to the user number %d, but %s has %d here; run 'chown -hR --from=%1$d %2$s:%5$d %4$s', and repeat the rebuild"
                                .formatted(
                                        former, owner.name(), owner.uid(), directory, owner.gid()));
            }
        }
        own(directory, request.accounts());
    }

    /**
     * Creates a directory for the first of the accounts that exists. A directory of root's holds
     * those of other accounts, which must be able to pass through it.
     */
    static void own(Path directory, List<String> accounts) throws IOException {
        SystemAccount owner = firstExisting(accounts);
        createRootDirectory(Objects.requireNonNull(directory.getParent()));
        if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectory(directory);
        } else if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(directory + " is not a directory; move it away");
        }
        Files.setAttribute(directory, "unix:uid", owner.uid(), LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(directory, "unix:gid", owner.gid(), LinkOption.NOFOLLOW_LINKS);
        Files.setPosixFilePermissions(
                directory,
                PosixFilePermissions.fromString(owner.switched() ? "rwx------" : "rwx--x--x"));
    }

    static SystemAccount firstExisting(List<String> accounts) throws IOException {
        return SystemAccount.named(
                accounts.stream()
                        .filter(name -> UserDatabase.user(name).isPresent())
                        .findFirst()
                        .orElse(accounts.getFirst()));
    }

    static void createSecretFile(MachineClient.SecretFile request) throws IOException {
        Path file = request.file();
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            createRootDirectory(Objects.requireNonNull(file.getParent()));
            Path partial = Path.of(file + ".partial");
            AtomicFile.write(
                    partial,
                    request.text().getBytes(StandardCharsets.UTF_8),
                    AtomicFile.Mode.PRIVATE);
            Files.setAttribute(partial, "unix:gid", firstExisting(request.readers()).gid());
            Files.setPosixFilePermissions(partial, PosixFilePermissions.fromString("rw-r-----"));

            AtomicFile.rename(partial, file);
        }
    }

    /**
     * Gives a key to its reader alone if that is {@code nobody}, whose group other accounts share.
     */
    static void excludeSharedGroup(Path key, SystemAccount reader) throws IOException {
        if (reader.switched() && reader.name().equals("nobody")) {
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("r--------"));
            Files.setAttribute(key, "unix:uid", reader.uid());
        }
    }

    static void createFile(Path file) throws IOException {
        SystemAccount.controlling(file)
                .run(() -> {
                    if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                        Files.createFile(file);
                    }
                });
    }

    /** Makes the same request as the balancers' health check. */
    static Optional<String> check(MachineClient.Page check) {
        URI page = check.address();
        StringBuilder fields = new StringBuilder();
        Instance.checkFields(check.host(), check.behindTls() ? "https" : "http")
                .forEach((name, value) -> fields.append(name + ": " + value + "\r\n"));
        String request =
                "GET %s HTTP/1.1\r\n%sConnection: close\r\n\r\n"
                        .formatted(Instance.target(page), fields);
        boolean isSingle = page.getHost().equals(IpAddress.LOOPBACK_V4.toString());
        int timeoutMs = isSingle ? 1_000 * Instance.SINGLE_CHECK_S : CHECK_TIMEOUT_MS;
        try (Socket socket = Endpoint.of(page.getHost(), page.getPort(), timeoutMs).connect()) {
            int status = HttpProbe.fetchBody(socket, request).status();
            return status < BAD_REQUEST
                    ? Optional.empty()
                    : Optional.of("%s has the status %d".formatted(page, status));
        } catch (IOException failed) {
            return Optional.of(page + ": " + failed.getMessage());
        }
    }
}
