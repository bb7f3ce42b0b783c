package io.aplomb.balancer.nginx.syntax;

import io.aplomb.balancer.haproxy.compile.FileResolver.Content;
import io.aplomb.balancer.nginx.NginxFiles;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.ConfigToken;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parser from nginx configuration text to a tree of directives, with {@code include} expanded
 * inline.
 */
public final class ConfigReader {

    /** Nesting limit, which protects the stack from erroneous or hostile input. */
    private static final int MAX_DEPTH = 32;

    /** Maximum number of files in one configuration, which also stops recursive includes. */
    private static final int MAX_FILES = 1_000;

    private final NginxFiles files;
    private final Diagnostics diagnostics;
    private int opened;

    public ConfigReader(NginxFiles files, Diagnostics diagnostics) {
        this.files = files;
        this.diagnostics = diagnostics;
    }

    /**
     * Parses the directives of a file.
     *
     * @param file its path; relative includes are resolved against its directory, as with {@code
     *     nginx -c}
     * @param text one char per byte
     */
    public List<Directive> read(String file, String text) {
        return read(file, text, directoryOf(file), 0);
    }

    private List<Directive> read(String file, String text, String directory, int depth) {
        diagnostics.source(file, text.lines().toList());
        Block block = new Block(Tokenizer.read(file, text, diagnostics).iterator(), directory);
        return block.read(null, depth);
    }

    private static String directoryOf(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    /** Parser for the directives between two braces, or in a whole file. */
    private final class Block {

        private final Iterator<Token> tokens;
        private final String directory;

        Block(Iterator<Token> tokens, String directory) {
            this.tokens = tokens;
            this.directory = directory;
        }

        /**
         * Parses up to the end of the block.
         *
         * @param opening the opening brace, or null for a file
         */
        List<Directive> read(Token.@Nullable Mark opening, int depth) {
            List<Directive> found = new ArrayList<>();
            List<ConfigToken> pending = new ArrayList<>();
            while (tokens.hasNext()) {
                switch (tokens.next()) {
                    case Token.Text(ConfigToken token) -> pending.add(token);
                    case Token.Mark mark when mark.character() == '}' -> {
                        unfinished(pending);
                        if (opening != null) {
                            return found;
                        }
                        error(mark.position(), "this brace has no matching '{'", "remove it");
                    }
                    case Token.Mark mark -> {
                        add(List.copyOf(pending), mark, depth, found);
                        pending.clear();
                    }
                }
            }
            unfinished(pending);
            if (opening != null) {
                error(opening.position(), "this brace is never closed", "add }");
            }
            return found;
        }

        private void add(
                List<ConfigToken> pending, Token.Mark end, int depth, List<Directive> found) {
            if (pending.isEmpty()) {
                error(
                        end.position(),
                        "unexpected '%s'".formatted(end.character()),
                        "a directive begins with its name");
                if (end.character() == '{') {
                    skip();
                }
                return;
            }
            ConfigToken name = pending.getFirst();
            List<ConfigToken> arguments = pending.subList(1, pending.size());
            if (end.character() == ';') {
                Directive directive = new Directive(name, arguments, null);
                if (directive.is("include") && arguments.size() == 1) {
                    include(arguments.getFirst(), depth, found);
                } else {
                    found.add(directive);
                }
                return;
            }
            if (depth >= MAX_DEPTH) {
                error(
                        end.position(),
                        "blocks are nested more than " + MAX_DEPTH + " deep",
                        "close some");
                tokens.forEachRemaining(_ -> {});
                return;
            }
            found.add(new Directive(name, arguments, read(end, depth + 1)));
        }

        /** Skips to the end of a block that has no name. */
        private void skip() {
            for (int open = 1; open > 0 && tokens.hasNext(); ) {
                if (tokens.next() instanceof Token.Mark(char character, SourcePosition _)) {
                    open += character == '{' ? 1 : character == '}' ? -1 : 0;
                }
            }
        }

        private void include(ConfigToken path, int depth, List<Directive> found) {
            String pattern = path.text().startsWith("/") ? path.text() : directory + path.text();
            boolean isGlob = pattern.chars().anyMatch(c -> c == '*' || c == '?' || c == '[');
            for (String file : isGlob ? files.matching(pattern) : List.of(pattern)) {
                if (++opened > MAX_FILES || depth >= MAX_DEPTH) {
                    error(
                            path.position(),
                            "too many includes: the limits are %d files and %d levels"
                                    .formatted(MAX_FILES, MAX_DEPTH),
                            "does a file include itself?");
                    return;
                }
                switch (files.read(file)) {
                    case Content.Data(var bytes) -> {
                        String text = new String(bytes.toArray(), StandardCharsets.ISO_8859_1);
                        found.addAll(ConfigReader.this.read(file, text, directory, depth + 1));
                    }
                    case Content.Unreadable(String reason) ->
                            diagnostics.error(path.position(), path.width(), file + ": " + reason);
                }
            }
        }

        private void unfinished(List<ConfigToken> pending) {
            if (!pending.isEmpty()) {
                ConfigToken last = pending.getLast();
                diagnostics.error(
                        last.position(),
                        last.width(),
                        "'%s' is not terminated".formatted(pending.getFirst().text()),
                        "add a semicolon");
                pending.clear();
            }
        }

        private void error(SourcePosition position, String message, String advice) {
            diagnostics.error(position, 1, message, advice);
        }
    }
}
