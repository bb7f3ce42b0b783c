package io.aplomb.vip.keepalived.syntax;

import io.aplomb.base.ShellPattern;
import io.aplomb.vip.keepalived.KeepalivedFiles;
import java.util.ArrayList;
import java.util.List;

/**
 * Expansion of file name patterns with {@code * ? [...]} and braces, like glob(3) with GLOB_BRACE.
 */
final class Globs {

    /** Limit on brace expansion, since {@code {a,b}{c,d}...} grows exponentially. */
    private static final int MAX_ALTERNATIVES = 1_000;

    private final KeepalivedFiles files;

    Globs(KeepalivedFiles files) {
        this.files = files;
    }

    static String directoryOf(String path) {
        int slash = path.lastIndexOf('/');
        return slash < 0 ? "" : slash == 0 ? "/" : path.substring(0, slash);
    }

    /** Resolves a path against a directory. */
    static String resolve(String directory, String path) {
        if (path.startsWith("/") || directory.isEmpty()) {
            return path;
        }
        return directory.endsWith("/") ? directory + path : directory + "/" + path;
    }

    /** Returns the matching paths, sorted within each brace alternative. */
    List<String> matches(String pattern) {
        List<String> found = new ArrayList<>();
        List<String> alternatives = new ArrayList<>();
        expandBraces(pattern, alternatives);
        for (String alternative : alternatives) {
            boolean absolute = alternative.startsWith("/");
            String relative = absolute ? alternative.substring(1) : alternative;
            descend(absolute ? "/" : "", relative, found);
        }
        return found;
    }

    private static void expandBraces(String pattern, List<String> out) {
        int open = pattern.indexOf('{');
        int close = open < 0 ? -1 : matchingBrace(pattern, open);
        if (close < 0) {
            if (out.size() < MAX_ALTERNATIVES) {
                out.add(pattern);
            }
            return;
        }
        int depth = 0;
        int from = open + 1;
        for (int i = open + 1; i <= close; i++) {
            char c = pattern.charAt(i);
            if ((c == ',' && depth == 0) || i == close) {
                String head = pattern.substring(0, open) + pattern.substring(from, i);
                if (out.size() < MAX_ALTERNATIVES) {
                    expandBraces(head + pattern.substring(close + 1), out);
                }
                from = i + 1;
            }
            depth += c == '{' ? 1 : c == '}' ? -1 : 0;
        }
    }

    private static int matchingBrace(String text, int open) {
        int depth = 0;
        for (int i = open; i < text.length(); i++) {
            depth += text.charAt(i) == '{' ? 1 : text.charAt(i) == '}' ? -1 : 0;
            if (depth == 0) {
                return i;
            }
        }
        return -1;
    }

    private void descend(String directory, String rest, List<String> found) {
        int slash = rest.indexOf('/');
        String name = slash < 0 ? rest : rest.substring(0, slash);
        String further = slash < 0 ? "" : rest.substring(slash + 1);
        if (!ShellPattern.hasWildcards(name)) {
            String path = resolve(directory, name);
            boolean listed =
                    slash >= 0
                            || files.list(directory.isEmpty() ? "." : directory).contains(name)
                            || files.read(path) instanceof KeepalivedFiles.Content.Data;
            if (listed) {
                next(path, slash >= 0, further, found);
            }
            return;
        }

        files.list(directory.isEmpty() ? "." : directory).stream()
                .filter(new ShellPattern(name, true, false, true)::matches)
                .sorted()
                .forEach(entry -> next(resolve(directory, entry), slash >= 0, further, found));
    }

    private void next(String path, boolean more, String further, List<String> found) {
        if (more) {
            descend(path, further, found);
        } else {
            found.add(path);
        }
    }
}
