package io.aplomb.cluster.join;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.process.ChildEnvironment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Store of a machine's authentication tokens. Thread-safe within a process; the files are read on
 * every call.
 *
 * <p>Incoming: the tokens in {@code STATE/enrol.token} are accepted once each, until they expire.
 * {@code $APLOMB_TOKEN} and {@code /etc/aplomb/token} are accepted from any number of machines, so
 * that a provisioning system can authenticate machines to each other.
 *
 * <p>Outgoing, in order of precedence: the token on the command line, {@code $APLOMB_TOKEN}, the
 * line for the host or for {@code *} in {@code STATE/tokens}, and {@code /etc/aplomb/token}.
 */
public final class JoinTokens {

    /** File in which a provisioning system places a token shared by all its machines. */
    public static final Path PROVISIONED = Path.of("/etc/aplomb/token");

    private static final Logger LOG = LoggerFactory.getLogger(JoinTokens.class);

    private static final String ONE_TIME_FILE = "enrol.token";
    private static final String OUTGOING_FILE = "tokens";
    private static final int MAX_TOKENS = 100;

    private final Path state;
    private final Path provisioned;
    private final Map<String, String> environment;
    private final InstantSource clock;

    /**
     * Creates a store.
     *
     * @param state this machine's state directory
     * @param provisioned {@link #PROVISIONED}, except in tests
     * @param environment the environment of this process
     */
    public JoinTokens(
            Path state, Path provisioned, Map<String, String> environment, InstantSource clock) {
        this.state = state;
        this.provisioned = provisioned;
        this.environment = Map.copyOf(environment);
        this.clock = clock;
    }

    /** An entry of the one-time token file. */
    private record OneTime(String token, Instant until) {
        String line() {
            return until.equals(Instant.MAX) ? token + "\n" : token + " " + until + "\n";
        }
    }

    /**
     * Creates a token that admits one machine.
     *
     * @param lifetime the time until the token expires
     */
    public synchronized String create(Duration lifetime) throws IOException {
        String token = JoinToken.generate();
        List<OneTime> all = new ArrayList<>(oneTime());
        if (all.size() >= MAX_TOKENS) {
            throw new IOException(all.size() + " unused tokens already exist: " + oneTimeFile());
        }
        all.add(new OneTime(token, clock.instant().plus(lifetime)));
        write(all);
        return token;
    }

    /**
     * Returns the currently valid token with the given name. An empty name selects a token that an
     * operator chose.
     */
    synchronized Optional<String> accepted(String name) throws IOException {
        List<String> candidates = new ArrayList<>();
        oneTime().forEach(one -> candidates.add(one.token()));
        variable().ifPresent(candidates::add);
        if (isProvisionedPrivately()) {
            first(provisioned).ifPresent(candidates::add);
        }
        return candidates.stream().filter(token -> JoinToken.name(token).equals(name)).findFirst();
    }

    /** A token that every user can read would make each of them root on the whole cluster. */
    private boolean isProvisionedPrivately() throws IOException {
        if (!Files.exists(provisioned)) {
            return false;
        }
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(provisioned);
        if (mode.contains(PosixFilePermission.OTHERS_READ)
                || mode.contains(PosixFilePermission.OTHERS_WRITE)) {
            LOG.warn(
                    "{} is not accepted, because every user has access to it; write a new token with mode 600",
                    provisioned);
            return false;
        }
        return true;
    }

    /** Marks a token as used, which removes it if it is a one-time token. */
    synchronized void markUsed(String token) throws IOException {
        List<OneTime> all = oneTime();
        List<OneTime> rest = all.stream().filter(one -> !one.token().equals(token)).toList();
        if (rest.size() < all.size()) {
            write(rest);
        }
    }

    /**
     * Returns the token to present to a host, or empty if there is none.
     *
     * @param explicit the token from the command line
     */
    public synchronized Optional<String> outgoing(Optional<String> explicit, String host)
            throws IOException {
        if (explicit.isPresent()) {
            return explicit;
        }
        Optional<String> found = variable();
        if (found.isEmpty()) {
            found = line(host);
        }
        if (found.isEmpty()) {
            found = line("*");
        }
        return found.isPresent() ? found : first(provisioned);
    }

    private Optional<String> variable() {
        return Optional.ofNullable(environment.get(ChildEnvironment.TOKEN))
                .filter(token -> !token.isBlank());
    }

    private Optional<String> line(String host) throws IOException {
        return lines(state.resolve(OUTGOING_FILE)).stream()
                .map(line -> line.split("\\s+", 2))
                .filter(fields -> fields.length == 2 && fields[0].equals(host))
                .map(fields -> fields[1])
                .findFirst();
    }

    private static Optional<String> first(Path file) throws IOException {
        return lines(file).stream().findFirst();
    }

    private List<OneTime> oneTime() throws IOException {
        Instant now = clock.instant();
        List<OneTime> all = new ArrayList<>();
        for (String line : lines(oneTimeFile())) {
            String[] fields = line.split("\\s+");
            // An operator may also add a token without an expiry time.
            Instant until = fields.length > 1 ? time(fields[1]) : Instant.MAX;
            if (until.isAfter(now)) {
                all.add(new OneTime(fields[0], until));
            }
        }
        return all;
    }

    private Instant time(String text) throws IOException {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException damaged) {
            throw new IOException(oneTimeFile() + ": " + text + " is not a valid time", damaged);
        }
    }

    private void write(List<OneTime> all) throws IOException {
        if (all.isEmpty()) {
            AtomicFile.delete(oneTimeFile());
            return;
        }
        StringBuilder text = new StringBuilder();
        all.forEach(one -> text.append(one.line()));
        AtomicFile.writeSecret(oneTimeFile(), text.toString().getBytes(StandardCharsets.UTF_8));
    }

    private Path oneTimeFile() {
        return state.resolve(ONE_TIME_FILE);
    }

    /** Returns the lines of a file that are neither blank nor comments. */
    private static List<String> lines(Path file) throws IOException {
        try {
            return Files.readString(file)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        } catch (NoSuchFileException missing) {
            return List.of();
        }
    }
}
