package io.aplomb.console.access;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A machine's file of {@link Credential}s. In a cluster, it is a copy of the {@link
 * SharedCredentials}, and changes go to the cluster. Several processes may modify it concurrently;
 * each sees the others' changes on its next access. Thread-safe.
 */
public final class TokenStore {
    private static final String FIRST_TOKEN_FILE = "admin-token";
    private static final String FILE = "tokens.json";
    private static final String LOCK_FILE = "tokens.lock";
    private static final String FIRST_NAME = "admin";

    /** Makes tokens recognizable to users and secret scanners. */
    private static final String PREFIX = "aplomb_";

    /** A process can hold the lock of a file only once, and the daemon has two stores. */
    private static final Object WRITING = new Object();

    private final Path directory;
    private final Supplier<Optional<Cluster>> cluster;
    private final Gson gson = new GsonBuilder().setPrettyPrinting().create();
    private List<Credential> entries = List.of();
    private String loadedVersion = "";

    /**
     * The public attributes of a token.
     *
     * @param madeMs the creation time, in epoch milliseconds
     */
    public record Token(String name, Role role, long madeMs) {}

    /** The changes of a cluster's credentials. Each returns when this machine's copy has it. */
    public interface Cluster {
        /** Adds a credential, and returns false if its name is taken. */
        boolean add(Credential credential) throws IOException;

        /** Removes a credential, and returns false if none has the name. */
        boolean remove(String name) throws IOException;
    }

    /**
     * Opens a store that changes only its own file.
     *
     * @param directory the console's directory; created if missing
     */
    public TokenStore(Path directory) throws IOException {
        this(directory, Optional::empty);
    }

    /**
     * @param cluster supplies the machine's cluster while it has one
     */
    public TokenStore(Path directory, Supplier<Optional<Cluster>> cluster) throws IOException {
        this.directory = PrivateFiles.ensureDirectory(directory);
        this.cluster = cluster;
    }

    /**
     * Creates an administrator token and writes it to a file, unless a token already exists. That
     * needs no quorum: a cluster adopts the token later.
     *
     * @return the file; empty if a token already exists
     */
    public Optional<Path> createInitialToken() throws IOException {
        String text = PREFIX + Secret.generate();
        if (!tokens().isEmpty() || !addHere(token(FIRST_NAME, Role.ADMIN, text))) {
            return Optional.empty();
        }
        Path file = directory.resolve(FIRST_TOKEN_FILE);
        PrivateFiles.write(file, text + "\n");
        return Optional.of(file);
    }

    /** Returns the file of the initial token, if this machine has one that is still valid. */
    public Optional<Path> initialTokenFile() throws IOException {
        Path file = directory.resolve(FIRST_TOKEN_FILE);
        return Files.exists(file)
                ? holder(Files.readString(file).strip()).map(_ -> file)
                : Optional.empty();
    }

    /**
     * Creates a token.
     *
     * @return its secret, which cannot be retrieved later; empty if the name is taken
     */
    public Optional<String> add(String name, Role role) throws IOException {
        if (!Credential.isValidName(name)) {
            throw new IllegalArgumentException("invalid token name: " + name);
        }
        String text = PREFIX + Secret.generate();
        Credential token = token(name, role, text);
        Optional<Cluster> shared = cluster.get();
        boolean added = shared.isPresent() ? shared.get().add(token) : addHere(token);
        return added ? Optional.of(text) : Optional.empty();
    }

    private static Credential token(String name, Role role, String text) {
        return new Credential(
                name, role, System.currentTimeMillis(), Secret.hash(text), null, false);
    }

    private boolean addHere(Credential added) throws IOException {
        if (all().size() >= Credential.MAX_COUNT) {
            throw new IOException("there are too many tokens and keys; remove some first");
        }
        return change(known ->
                known.stream().anyMatch(each -> each.name().equals(added.name()))
                        ? known
                        : Stream.concat(known.stream(), Stream.of(added)).toList());
    }

    /** Removes a token or a key. Returns false if none has that name. */
    public boolean remove(String name) throws IOException {
        Optional<Cluster> shared = cluster.get();
        return shared.isPresent()
                ? shared.get().remove(name)
                : change(
                        known -> known.stream().filter(each -> !each.name().equals(name)).toList());
    }

    /** Makes the file a copy of a cluster's credentials. Those that await adoption remain. */
    public void copy(SharedCredentials shared) throws IOException {
        List<Credential> known = all();
        if (!shared.replacing(known).equals(known)) {
            change(shared::replacing);
        }
    }

    private synchronized boolean change(UnaryOperator<List<Credential>> change) throws IOException {
        synchronized (WRITING) {
            try (FileChannel _ = PrivateFiles.lock(directory.resolve(LOCK_FILE))) {
                List<Credential> next = change.apply(all());
                boolean changed = !next.equals(entries);
                if (changed) {
                    store(next);
                }
                return changed;
            }
        }
    }

    /** Returns all tokens and keys in order of creation. */
    public synchronized List<Credential> all() throws IOException {
        load();
        return entries;
    }

    /** Returns all tokens in order of creation. */
    public List<Token> tokens() throws IOException {
        return all().stream()
                .filter(entry -> !entry.isKey())
                .map(entry -> new Token(entry.name(), entry.role(), entry.madeMs()))
                .toList();
    }

    /** Returns the holder of a token. */
    Optional<Caller> holder(String text) throws IOException {
        return holderOfHash(Secret.hash(text));
    }

    /**
     * Returns the holder of the credential with this hash. Compares every entry, so timing does not
     * reveal which one matched.
     */
    public synchronized Optional<Caller> holderOfHash(String hash) throws IOException {
        load();
        Optional<Caller> holder = Optional.empty();
        for (Credential entry : entries) {
            if (Secret.constantTimeEquals(entry.hash(), hash)) {
                holder = Optional.of(new Caller(entry.name(), entry.role()));
            }
        }
        return holder;
    }

    /** Reloads the file if it has changed. */
    private void load() throws IOException {
        Path file = directory.resolve(FILE);
        try {
            String now = version(file);
            if (now.equals(loadedVersion)) {
                return;
            }
            Credential[] read = gson.fromJson(Files.readString(file), Credential[].class);
            entries = read == null ? List.of() : List.of(read);
            loadedVersion = now;
        } catch (NoSuchFileException none) {
            entries = List.of();
            loadedVersion = "";
        } catch (JsonParseException | NullPointerException broken) {
            throw new IOException(
                    file + " is corrupt; delete it. Only the tokens of a cluster will remain.",
                    broken);
        }
    }

    private void store(List<Credential> changed) throws IOException {
        Path file = directory.resolve(FILE);
        PrivateFiles.write(file, gson.toJson(changed) + "\n");
        entries = List.copyOf(changed);
        loadedVersion = version(file);
    }

    /**
     * Returns a version stamp. Every change replaces the file, so inode, modification time and size
     * identify it.
     */
    private static String version(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return attributes.fileKey() + " " + attributes.lastModifiedTime() + " " + attributes.size();
    }
}
