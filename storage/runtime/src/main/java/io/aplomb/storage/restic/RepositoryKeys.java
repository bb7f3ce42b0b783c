package io.aplomb.storage.restic;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.aplomb.host.file.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * The keys of a repository, each of which holds the master key under one password. Not thread-safe.
 *
 * <p>Source: restic's manual, "Encryption".
 */
public record RepositoryKeys(Restic restic) {
    /** The length of the identifiers that restic lists up to version 0.16. */
    private static final int ID_LENGTH = 8;

    /** Returns the identifier of the key that the repository's password opens. */
    public String current() throws IOException, InterruptedException {
        return list().stream()
                .filter(each -> each.get("current").getAsBoolean())
                .map(RepositoryKeys::id)
                .findFirst()
                .orElseThrow(() -> new IOException("restic does not name the key that it uses"));
    }

    /** Adds a key with another password. */
    public void add(String password) throws IOException, InterruptedException {
        Path file = restic.file("password");
        AtomicFile.write(
                file,
                password.getBytes(StandardCharsets.UTF_8),
                AtomicFile.Mode.PRIVATE,
                AtomicFile.Option.NO_SYNC);
        restic.query("", "key", "add", "--new-password-file=" + file);
    }

    /** Removes another key than the current one, if it exists. It needs the exclusive lock. */
    public void remove(String id) throws IOException, InterruptedException {
        if (list().stream().anyMatch(each -> id(each).equals(id))) {
            restic.query("", "key", "remove", id);
        }
    }

    private static String id(JsonObject key) {
        return key.get("id").getAsString().substring(0, ID_LENGTH);
    }

    private List<JsonObject> list() throws IOException, InterruptedException {
        return JsonParser.parseString(restic.query("", "key", "list", "--json"))
                .getAsJsonArray()
                .asList()
                .stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }
}
