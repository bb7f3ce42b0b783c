package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import java.util.List;
import java.util.Optional;

/** Load-time resolution of the {@code error_page} for a status. */
final class ErrorPages {

    private static final int OK = 200;
    private static final int FOUND = 302;

    private ErrorPages() {}

    /** Response that replaces an error. */
    sealed interface Page {
        /** A local file. */
        record File(int status, String path) implements Page {}

        /** The text of a {@code return}. */
        record Inline(int status, String type, ConfigToken text) implements Page {}

        /** A redirect. */
        record Redirect(int status, ConfigToken target) implements Page {}

        /** The built-in page. */
        record Plain(int status) implements Page {}

        /**
         * A named location whose response is not known at load time.
         *
         * @param status the status to set on its servers' responses, or 0 to keep theirs
         */
        record Named(int status, ConfigToken name) implements Page {}

        /** A target that cannot be served. */
        record Unknown(ConfigToken target) implements Page {}
    }

    static Page of(Level level, int status) {
        for (Directive each : level.all("error_page")) {
            if (statuses(each).contains(status)) {
                List<ConfigToken> tokens = each.arguments();
                String change = tokens.get(tokens.size() - 2).text();
                int sent =
                        change.matches("=[2-5]\\d\\d")
                                ? Integer.parseInt(change.substring(1))
                                : change.startsWith("=") ? 0 : status;
                return of(level, tokens.getLast(), sent);
            }
        }
        return new Page.Plain(status);
    }

    /** Returns the statuses to which a line applies. */
    static List<Integer> statuses(Directive line) {
        return line.arguments().stream()
                .map(ConfigToken::text)
                .filter(token -> token.matches("[3-5]\\d\\d"))
                .map(Integer::valueOf)
                .toList();
    }

    /**
     * Resolves a target.
     *
     * @param status the status to send, or 0 for the target's own
     */
    private static Page of(Level level, ConfigToken target, int status) {
        if (!target.text().matches("[/@$].*") || target.text().startsWith("$scheme")) {
            return new Page.Redirect(
                    LocalResponses.REDIRECTS.contains(status) ? status : FOUND, target);
        }
        Level location = locationOf(level, target.text()).orElse(null);
        if (location == null) {
            return new Page.Unknown(target);
        }
        boolean named = target.text().startsWith("@");
        Optional<Page> known =
                has(location, "if") || has(location, "set")
                        ? Optional.empty()
                        : known(location, named ? "" : target.text(), status);
        return known.orElse(named ? new Page.Named(status, target) : new Page.Unknown(target));
    }

    private static Optional<Page> known(Level location, String path, int status) {
        Optional<Directive> returnLine =
                location.own().stream().filter(it -> it.is("return")).findFirst();
        if (returnLine.isPresent()) {
            return has(location, "rewrite")
                    ? Optional.empty()
                    : returned(returnLine.get(), location, status);
        }
        return has(location, "proxy_pass") || has(location, "grpc_pass")
                ? Optional.empty()
                : onlyFile(location, path)
                        .map(file -> new Page.File(status == 0 ? OK : status, file));
    }

    /** Resolves a {@code return}. Only one with a body takes the error's status. */
    private static Optional<Page> returned(Directive line, Level location, int status) {
        if (!line.text(0).matches("[2-5]\\d\\d") || line.at(0).is("444")) {
            return line.text(0).matches("\\d+")
                    ? Optional.empty()
                    : Optional.of(new Page.Redirect(FOUND, line.at(0)));
        }
        int own = Integer.parseInt(line.text(0));
        if (line.arguments().size() == 1) {
            return Optional.of(new Page.Plain(own));
        }
        return Optional.of(
                LocalResponses.REDIRECTS.contains(own)
                        ? new Page.Redirect(own, line.at(1))
                        : new Page.Inline(
                                status == 0 ? own : status,
                                LocalResponses.typeIn(location),
                                line.at(1)));
    }

    /**
     * Returns the single file that a location serves for every request, if there is one.
     *
     * @param path the requested path; empty for any
     */
    static Optional<String> onlyFile(Level location, String path) {
        String only = path;
        for (Directive each : location.own()) {
            if (each.is("try_files")) {
                only = each.at(0).is("$uri") ? only : each.text(0);
            } else if (each.is("rewrite")) {
                boolean always = each.text(0).matches("\\^|\\^?(\\.\\*|\\(\\.\\*\\))\\$?");
                only = always && each.text(2).equals("break") ? each.text(1) : "";
            }
        }
        return only.isEmpty()
                ? Optional.empty()
                : fileOf(location, only).filter(file -> !Interpolator.hasVariables(file));
    }

    private static boolean has(Level location, String name) {
        return location.own().stream().anyMatch(each -> each.is(name));
    }

    /** Returns the named location, or the exact-match location for the path. */
    static Optional<Level> locationOf(Level level, String target) {
        String wanted = target.startsWith("@") ? target : "=" + target;
        for (Level at = level; at != null; at = at.outer()) {
            for (Directive each : at.own()) {
                if (each.is("location") && wanted.equals(each.text(0) + each.text(1))) {
                    return Optional.of(at.inside(each));
                }
            }
        }
        return Optional.empty();
    }

    /** Maps a path to a file through the location's {@code alias} or {@code root}. */
    static Optional<String> fileOf(Level location, String path) {
        return location.value("alias")
                .map(ConfigToken::text)
                .or(() -> location.value("root").map(root -> root.text() + path));
    }
}
