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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * File-based store of the console's API tokens, which holds only their hashes. Several processes
 * may modify it concurrently; each sees the others' changes on its next access. Thread-safe.
 */
public final class TokenStore {

    /** The file that receives the initial token; only its owner can read it. */
    public static final String FIRST_TOKEN_FILE = "admin-token";

    private static final String FILE = "tokens.json";
    private static final String LOCK_FILE = "tokens.lock";
    private static final String FIRST_NAME = "admin";

    /** Makes tokens recognizable to users and secret scanners. */
    private static final String PREFIX = "aplomb_";

    /** Restricted because names appear in logs and URLs. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");

    /** Bounded because each request is compared with every token. */
    private static final int MAX_TOKENS = 1_000;

    private final Path directory;
    private final Gson gson = new GsonBuilder().setPrettyPrinting().create();

    private List<Entry> entries = List.of();
    private String loadedVersion = "";

    /**
     * The public attributes of a token.
     *
     * @param madeMs the creation time, in epoch milliseconds
     */
    public record Token(String name, Role role, long madeMs) {}

    private record Entry(String name, Role role, long madeMs, String hash) {}

    /**
     * @param directory the console's directory; created if missing
     */
    public TokenStore(Path directory) throws IOException {
        this.directory = PrivateFiles.ensureDirectory(directory);
    }

    /**
     * Creates an administrator token and writes it to a file, unless a token already exists.
     *
     * @return the file; empty if a token already exists
     */
    public synchronized Optional<Path> createInitialToken() throws IOException {
        if (!tokens().isEmpty()) {
            return Optional.empty();
        }
        Path file = directory.resolve(FIRST_TOKEN_FILE);
        Optional<String> text = add(FIRST_NAME, Role.ADMIN);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        PrivateFiles.write(file, text.get() + "\n");
        return Optional.of(file);
    }

    /** Returns whether a token name is valid: at most 64 letters, digits and {@code . _ @ -}. */
    public static boolean isValidName(String name) {
        return NAME.matcher(name).matches();
    }

    /**
     * Creates a token.
     *
     * @return its secret, which cannot be retrieved later; empty if the name is taken
     */
    public synchronized Optional<String> add(String name, Role role) throws IOException {
        if (!isValidName(name)) {
            throw new IllegalArgumentException("invalid token name: " + name);
        }
        try (FileChannel _ = lock()) {
            load();
            if (find(name).isPresent()) {
                return Optional.empty();
            }
            if (entries.size() >= MAX_TOKENS) {
                throw new IOException("There are " + MAX_TOKENS + " tokens; remove some first.");
            }
            String text = PREFIX + Secret.generate();
            List<Entry> more = new ArrayList<>(entries);
            more.add(new Entry(name, role, System.currentTimeMillis(), Secret.hash(text)));
            store(more);
            return Optional.of(text);
        }
    }

    /** Removes a token. Returns false if none has that name. */
    public synchronized boolean remove(String name) throws IOException {
        try (FileChannel _ = lock()) {
            load();
            List<Entry> fewer = new ArrayList<>(entries);
            if (!fewer.removeIf(entry -> entry.name().equals(name))) {
                return false;
            }
            store(fewer);
            return true;
        }
    }

    /** Returns all tokens in order of creation. */
    public synchronized List<Token> tokens() throws IOException {
        load();
        return entries.stream()
                .map(entry -> new Token(entry.name(), entry.role(), entry.madeMs()))
                .toList();
    }

    /** Returns the holder of a token. */
    Optional<Caller> holder(String text) throws IOException {
        return holderOfHash(Secret.hash(text));
    }

    /**
     * Returns the holder of the token with this hash. Compares every entry, so timing does not
     * reveal which one matched.
     */
    synchronized Optional<Caller> holderOfHash(String hash) throws IOException {
        load();
        Optional<Caller> holder = Optional.empty();
        for (Entry entry : entries) {
            if (Secret.constantTimeEquals(entry.hash(), hash)) {
                holder = Optional.of(new Caller(entry.name(), entry.role()));
            }
        }
        return holder;
    }

    /** Returns the hash of the oldest administrator token. */
    synchronized Optional<String> hashOfAdministrator() throws IOException {
        load();
        return entries.stream()
                .filter(entry -> entry.role() == Role.ADMIN)
                .map(Entry::hash)
                .findFirst();
    }

    private Optional<Entry> find(String name) {
        return entries.stream().filter(entry -> entry.name().equals(name)).findFirst();
    }

    private FileChannel lock() throws IOException {
        return PrivateFiles.lock(directory.resolve(LOCK_FILE));
    }

    /** Reloads the file if it has changed. */
    private void load() throws IOException {
        Path file = directory.resolve(FILE);
        try {
            String now = version(file);
            if (now.equals(loadedVersion)) {
                return;
            }
            Entry[] read = gson.fromJson(Files.readString(file), Entry[].class);
            entries = read == null ? List.of() : List.of(read);
            loadedVersion = now;
        } catch (NoSuchFileException none) {
            entries = List.of();
            loadedVersion = "";
        } catch (JsonParseException | NullPointerException broken) {
            throw new IOException(file + " is corrupt. Delete it to reset all tokens.", broken);
        }
    }

    private void store(List<Entry> changed) throws IOException {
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
