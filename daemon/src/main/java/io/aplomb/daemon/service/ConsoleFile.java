package io.aplomb.daemon.service;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.SourcePosition;
import io.aplomb.daemon.console.ConsoleOptions;
import io.aplomb.host.process.ListenAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parser for console.conf. Each line holds an option of {@code aplomb console} without its dashes,
 * and a value. A {@code #} starts a comment.
 */
final class ConsoleFile {
    private static final Pattern SETTING = Pattern.compile("\\s*([^\\s#]+)\\s*([^#]*?)\\s*(#.*)?");

    private final Path file;
    private final List<Diagnostic> errors = new ArrayList<>();
    private final List<String> hosts = new ArrayList<>();
    private InetSocketAddress address = ConsoleOptions.DEFAULT.address();
    private Optional<Path> certificate = Optional.empty();

    private ConsoleFile(Path file) {
        this.file = file;
    }

    /**
     * Parses the content of a file.
     *
     * @throws IOException whose message lists the errors with their positions
     */
    static ConsoleOptions read(Path file, byte[] content) throws IOException {
        ConsoleFile parser = new ConsoleFile(file);
        List<String> lines = new String(content, StandardCharsets.UTF_8).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher setting = SETTING.matcher(lines.get(i));
            if (setting.matches()) {
                parser.set(setting, i + 1);
            }
        }
        if (!parser.errors.isEmpty()) {
            throw new IOException(
                    parser.errors.stream()
                            .map(Diagnostic::render)
                            .collect(Collectors.joining("\n")));
        }
        return new ConsoleOptions(parser.address, parser.certificate, parser.hosts);
    }

    private void set(Matcher setting, int line) {
        String value = setting.group(2);
        switch (setting.group(1)) {
            case "listen" ->
                    ListenAddress.parse(value)
                            .ifPresentOrElse(
                                    parsed -> address = parsed,
                                    () ->
                                            error(
                                                    line,
                                                    setting.start(2),
                                                    "expected ADDRESS:PORT, such as 127.0.0.1:8404"));
            case "certificate", "host" -> {
                if (value.isEmpty()) {
                    error(line, setting.start(2), "expected a value");
                } else if (setting.group(1).equals("host")) {
                    hosts.add(value);
                } else {
                    certificate = Optional.of(file.resolveSibling(value));
                }
            }
            default ->
                    error(
                            line,
                            setting.start(1),
                            "unknown setting; use listen, certificate or host");
        }
    }

    private void error(int line, int offset, String message) {
        errors.add(
                Diagnostic.error(new SourcePosition(file.toString(), line, offset + 1), message));
    }
}
