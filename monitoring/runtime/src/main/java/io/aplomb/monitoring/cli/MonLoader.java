package io.aplomb.monitoring.cli;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.Severity;
import io.aplomb.host.file.NamedFiles;
import io.aplomb.host.file.TextFile;
import io.aplomb.monitoring.cli.MonOptions.UsageException;
import io.aplomb.monitoring.model.MonitorConfig;
import io.aplomb.monitoring.mon.MonFile;
import io.aplomb.monitoring.node.MonitorNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Loader for mon.cf, used at startup, for validation and on each reload. */
final class MonLoader {

    private final Path file;
    private final MonOverrides overrides;

    MonLoader(Path file, MonOverrides overrides) {
        this.file = file;
        this.overrides = overrides;
    }

    /**
     * Result of loading.
     *
     * @param config empty if there are errors
     */
    record Loaded(Optional<MonitorConfig> config, List<Diagnostic> findings) {
        Loaded {
            findings = List.copyOf(findings);
        }

        /** Returns the formatted diagnostics, or an empty string if there are none. */
        String text() {
            return findings.stream().map(Diagnostic::render).collect(Collectors.joining("\n"));
        }
    }

    /**
     * Loads the file and checks that all referenced programs exist.
     *
     * @throws IOException if the file cannot be read
     */
    Loaded load() throws IOException, UsageException {
        return load(TextFile.bytes(file, NamedFiles.MAX_BYTES));
    }

    /** Loads the given content as if it were in the file. */
    Loaded load(byte[] bytes) throws UsageException {
        String text = new String(bytes, StandardCharsets.UTF_8);
        MonFile.Result read = MonFile.read(file.toString(), text);
        List<Diagnostic> findings = new ArrayList<>(read.diagnostics());
        if (read.config().isEmpty()) {
            return new Loaded(Optional.empty(), findings);
        }
        MonitorConfig config = overrides.applyTo(read.config().get());
        List<String> lines = text.lines().toList();
        for (Diagnostic found : MonitorNode.check(config)) {
            findings.add(found.withExcerpt(lines.get(found.position().line() - 1), found.width()));
        }
        boolean hasErrors = findings.stream().anyMatch(each -> each.severity() == Severity.ERROR);
        return new Loaded(hasErrors ? Optional.empty() : Optional.of(config), findings);
    }
}
