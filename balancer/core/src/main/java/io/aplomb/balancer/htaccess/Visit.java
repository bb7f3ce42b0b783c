package io.aplomb.balancer.htaccess;

import java.util.Map;
import java.util.TreeMap;

/**
 * One evaluation of the rules. Not thread-safe.
 *
 * @param root the document root, without a final slash
 * @param file the file that the request names, up to the first name that is no directory
 * @param pathInfo the rest of the path
 * @param environment the variables that the rules have set
 */
record Visit(
        Request request,
        FileTree tree,
        String root,
        String file,
        String pathInfo,
        Map<String, String> environment) {
    Visit(Request request, FileTree tree, String root, String file, String pathInfo) {
        this(request, tree, root, file, pathInfo, new TreeMap<>(String.CASE_INSENSITIVE_ORDER));
        if (request.round() != Request.Round.FIRST) {
            environment.put("REDIRECT_STATUS", "200");
        }
    }

    /** A condition of a rule. */
    @FunctionalInterface
    interface Test {
        boolean holds(Visit visit) throws RuleException;
    }

    /** Sets a variable, or removes it if its name follows a {@code !}. */
    void assign(String assignment, String separator, String byDefault) {
        String[] parts = assignment.split(separator, 2);
        if (assignment.startsWith("!")) {
            environment.remove(parts[0].substring(1));
        } else {
            environment.put(parts[0], parts.length == 1 ? byDefault : parts[1]);
        }
    }

    static String lastName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
