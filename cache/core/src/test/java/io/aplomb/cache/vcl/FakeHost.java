package io.aplomb.cache.vcl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.net.IpAddress;
import io.aplomb.cache.vcl.syntax.SourceFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A host whose files are in memory, and which resolves no names. */
final class FakeHost implements VclHost {
    final Map<String, String> files = new HashMap<>();
    final List<String> log = new ArrayList<>();

    /** Loads a program and returns the diagnostics. */
    Diagnostics load(String text) {
        Diagnostics diagnostics = new Diagnostics();
        VclProgram program = VclProgram.load(new SourceFile("main.vcl", text), this, diagnostics);
        assertThat(program == null).as(text).isEqualTo(diagnostics.hasErrors());
        return diagnostics;
    }

    @Override
    public Parameters parameters() {
        return Parameters.DEFAULT;
    }

    @Override
    public SourceFile.Finder files() {
        return (name, _, _) ->
                files.containsKey(name)
                        ? List.of(new SourceFile(name, files.get(name)))
                        : List.of();
    }

    @Override
    public List<IpAddress> resolve(String name) {
        return List.of();
    }

    @Override
    public @Nullable String route(BackendSpec backend) {
        return backend.host() == null ? null : backend.name();
    }

    @Override
    public @Nullable VclProgram label(String name) {
        return null;
    }

    @Override
    public byte @Nullable [] readFile(String path) {
        return files.containsKey(path) ? files.get(path).getBytes(ISO_8859_1) : null;
    }

    @Override
    public boolean fileExists(String path) {
        return files.containsKey(path);
    }

    @Override
    public @Nullable String environment(String name) {
        return null;
    }

    @Override
    public String hostname() {
        return "host";
    }

    @Override
    public String identity() {
        return "host";
    }

    @Override
    public @Nullable String endpoint(String listener) {
        return null;
    }

    @Override
    public boolean servesTls() {
        return false;
    }

    @Override
    public long nowMs() {
        return 1_000_000;
    }

    @Override
    public void log(String message) {
        log.add(message);
    }

    @Override
    public void warn(String message) {
        log.add(message);
    }
}
