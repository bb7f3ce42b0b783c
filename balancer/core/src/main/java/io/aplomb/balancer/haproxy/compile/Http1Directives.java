package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.value.Octets;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import io.aplomb.http.Dialect;
import io.aplomb.http.FieldName;
import java.util.Locale;

/** Handlers for the {@code h1-*} compatibility directives in {@code global} (manual 3.1). */
final class Http1Directives {
    private final Load load;

    Http1Directives(Load load) {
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

    private static Dialect dialect(Line line) throws Refusal {
        return switch (line.text("haproxy or rfc")) {
            case "haproxy" -> Dialect.HAPROXY;
            case "rfc" -> Dialect.RFC;
            default -> throw line.error(line.last(), "no such dialect", "write haproxy or rfc");
        };
    }

    private void file(Line line, GlobalDraft global) throws Refusal {
        Word path = line.take("a file");
        for (String entry :
                Octets.text(load.paths().bytes(line, path).toArray())
                        .lines()
                        .map(String::strip)
                        .toList()) {
            if (entry.isEmpty() || entry.startsWith("#")) {
                continue;
            }
            String[] words = entry.split("\\s+", 2);
            add(line, global, words[0], words.length < 2 ? "" : words[1]);
        }
    }

    private static void add(Line line, GlobalDraft global, String name, String spelling)
            throws Refusal {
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
