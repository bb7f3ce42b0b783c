package io.aplomb.daemon.access;

import io.aplomb.console.access.Credential;
import io.aplomb.console.access.PrivateFiles;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.process.StateLocation;
import io.aplomb.host.process.SystemPrograms;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lines of the colleagues' keys in a file of sshd(8). All other lines stay as they are. Each
 * line has the option {@code restrict}, which forbids terminals and all forwarding, and a forced
 * command, which looks the key up again. A line that remains after a removal therefore admits
 * nobody.
 *
 * @param isOfRoot whether it is the file that sshd reads for root by default
 */
public record AuthorizedKeys(Path file, boolean isOfRoot) {
    private static final String NAME = ".ssh/authorized_keys";
    private static final String START = "restrict,command=\"aplomb ssh-key serve ";

    /** The machines of a lab have this link, and share root's home with their host. */
    private static final Path LAB = Path.of("/var/lib/lab-launcher");

    private static final Duration SSHD_LIMIT = Duration.ofSeconds(2);

    /** Returns root's file. A node that shares that with others gets one in its own directory. */
    public static AuthorizedKeys of(Map<String, String> environment) throws IOException {
        return Files.isSymbolicLink(LAB)
                        || StateLocation.ofNode(environment).isPresent()
                        || !System.getProperty("user.name", "").equals("root")
                ? new AuthorizedKeys(
                        MachineAccess.directory(environment).resolve("authorized_keys"), false)
                : new AuthorizedKeys(Path.of(System.getProperty("user.home"), NAME), true);
    }

    /** Makes the file have the keys among some credentials, and no former ones. */
    public void update(List<Credential> credentials) throws IOException {
        List<String> wanted =
                credentials.stream()
                        .filter(Credential::isKey)
                        .map(each -> START + each.hash() + "\" " + each.sshKey())
                        .toList();
        List<String> lines = lines();
        if (lines.stream().filter(AuthorizedKeys::isManaged).toList().equals(wanted)) {
            return;
        }
        requireOwnDirectory();
        // The first line that has a key decides, so an administrator is never locked out.
        String text =
                Stream.concat(lines.stream().filter(line -> !isManaged(line)), wanted.stream())
                        .map(line -> line + "\n")
                        .collect(Collectors.joining());
        AtomicFile.write(
                file,
                text.getBytes(StandardCharsets.ISO_8859_1),
                AtomicFile.Mode.PRIVATE,
                AtomicFile.Option.FOLLOW_LINK);
    }

    private void requireOwnDirectory() throws IOException {
        Path directory = PrivateFiles.ensureDirectory(file.resolveSibling(""));
        if (isOfRoot && !Files.getOwner(directory).getName().equals("root")) {
            throw new IOException(directory + " does not belong to root");
        }
        // The target may be on a disk that is not mounted yet, or be another account's own file.
        if (Files.isSymbolicLink(file)
                && (!Files.exists(file)
                        || SystemAccount.controlling(file.toRealPath()).switched())) {
            throw new IOException(
                    file
                            + " is a symbolic link to a file that is absent, or that another account controls; replace it by a copy");
        }
    }

    /**
     * Returns whether a line that Aplomb has not written has a key, and so would take precedence.
     */
    public boolean admitsOtherwise(String sshKey) throws IOException {
        String encoded = sshKey.substring(sshKey.indexOf(' ') + 1);
        return lines().stream()
                .filter(line -> !isManaged(line) && !line.strip().startsWith("#"))
                .anyMatch(line -> line.contains(encoded));
    }

    /** Returns the reason why sshd would not admit the keys, as far as its settings show one. */
    public Optional<String> obstacle() throws InterruptedException {
        if (!isOfRoot) {
            return Optional.of(
                    "its keys are in %s, which sshd does not read by default".formatted(file));
        }
        try {
            return obstacleIn(
                    SystemPrograms.output(
                            "sshd",
                            SystemPrograms.runner(
                                    List.of(
                                            SystemPrograms.find("sshd", "openssh-server")
                                                    .toString(),
                                            "-T",
                                            "-C",
                                            "user=root")),
                            SSHD_LIMIT));
        } catch (IOException failed) {
            return Optional.of(String.valueOf(failed.getMessage()));
        }
    }

    /**
     * @param settings the output of {@code sshd -T}
     */
    static Optional<String> obstacleIn(String settings) {
        if (settings.lines().anyMatch("permitrootlogin no"::equals)) {
            return Optional.of(
                    "sshd admits no key of root; set PermitRootLogin to forced-commands-only in sshd_config");
        }
        return settings.lines()
                .filter(line -> line.startsWith("authorizedkeysfile ") && !line.contains(NAME))
                .findFirst()
                .map(_ ->
                        "sshd does not read the keys; add %s to AuthorizedKeysFile in sshd_config"
                                .formatted(NAME));
    }

    private static boolean isManaged(String line) {
        return line.startsWith(START);
    }

    /** This charset keeps every byte of the other lines. */
    private List<String> lines() throws IOException {
        try {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            return text.isEmpty() ? List.of() : List.of(text.split("\n"));
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }
}
