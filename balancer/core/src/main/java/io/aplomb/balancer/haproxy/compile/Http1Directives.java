package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import io.aplomb.http.Dialect;
import io.aplomb.http.FieldName;
import java.util.Locale;

/** Handlers for the {@code h1-*} compatibility directives in {@code global} (manual 3.1). */
final class Http1Directives {
    private final LoadContext load;

    Http1Directives(LoadContext load) {
        this.load = load;
    }

    void register(Registry<GlobalDraft> registry) {
        registry.on(
                "h1-accept-payload-with-any-method",
                (line, global) -> global.payloadWithAnyMethod = true);
        registry.on(
                "h1-case-adjust",
                (line, global) ->
                        add(line, global, line.text("a header name"), line.text("its spelling")));
        registry.on("h1-case-adjust-file", this::file);
        registry.on("h1-dialect", (line, global) -> global.dialect = dialect(line));
    }

    private static Dialect dialect(Line line) throws InvalidLineException {
        return switch (line.text("haproxy or rfc")) {
            case "haproxy" -> Dialect.HAPROXY;
            case "rfc" -> Dialect.RFC;
            default -> throw line.error(line.last(), "no such dialect", "write haproxy or rfc");
        };
    }

    private void file(Line line, GlobalDraft global) throws InvalidLineException {
        ConfigToken path = line.take("a file");
        for (String entry :
                ByteStrings.text(load.paths().bytes(line, path).toArray())
                        .lines()
                        .map(String::strip)
                        .toList()) {
            if (entry.isEmpty() || entry.startsWith("#")) {
                continue;
            }
            String[] columns = entry.split("\\s+", 2);
            add(line, global, columns[0], columns.length < 2 ? "" : columns[1]);
        }
    }

    private static void add(Line line, GlobalDraft global, String name, String spelling)
            throws InvalidLineException {
        if (!FieldName.isValid(spelling) || !spelling.equalsIgnoreCase(name)) {
            throw line.error(
                    line.last(),
                    "'%s' must differ from '%s' only in case".formatted(spelling, name),
                    "write for example: content-length Content-Length");
        }
        if (global.fieldCase.putIfAbsent(name.toLowerCase(Locale.ROOT), spelling) != null) {
            throw line.error(line.last(), "the case of '%s' is already adjusted".formatted(name));
        }
    }
}
