package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.Optional;

/** Translator of locations that serve files. A single file is supported; a directory is not. */
record FileResponses(
        FileResolver files,
        LocalResponses responses,
        ErrorResponses errors,
        NginxDiagnostics findings) {

    void write(Location location, RuleCondition guard) throws InvalidLineException {
        ConfigToken at = location.at();
        Level level = location.level();
        Optional<String> named =
                Location.isNamed(level) ? ErrorPages.onlyFile(level, "") : Optional.empty();
        boolean single = named.isPresent() || location.kind() == Location.Kind.EXACT;
        String path = named.or(() -> ErrorPages.fileOf(level, location.pattern())).orElse("");
        if (path.isEmpty() || AccessRules.deniesAll(level)) {
            responses.error(level, guard, at, 404);
        } else if (single && files.kind(path) == FileResolver.Kind.ABSENT) {
            findings.notice(at, "file %s does not exist: the response is 404".formatted(path));
            responses.error(level, guard, at, 404);
        } else if (single) {
            responses.file(guard, at, path);
        } else if (onlyRewrites(location)) {
            findings.notice(
                    at, "files are not served: requests that are not rewritten here get 404");
            responses.error(level, guard, at, 404);
        } else {
            throw findings.refuse(at, "directories are not served", advice(location));
        }
    }

    /** Writes {@code try_files}, provided that its result is known at load time. */
    void tryFiles(Location location, Directive line, RuleCondition guard)
            throws InvalidLineException {
        Level level = location.level();
        ConfigToken last = line.arguments().getLast();
        boolean named = last.text().startsWith("@") && !Location.isNamed(level);
        if (named
                ? ErrorPages.locationOf(level, last.text()).isEmpty()
                : !last.text().matches("=[45]\\d\\d")) {
            throw findings.refuse(
                    last, "this is neither a named location nor an error code", advice(location));
        }
        findings.notice(
                line.name(),
                "files are looked up when the configuration is loaded, not for each request");
        for (ConfigToken each : line.arguments().subList(0, line.arguments().size() - 1)) {
            String name =
                    each.is("$uri") && location.kind() == Location.Kind.EXACT
                            ? location.pattern()
                            : each.text();
            String path = ErrorPages.fileOf(level, name).orElse("");
            if (Interpolator.hasVariables(name + path)
                    || name.endsWith("/")
                    || level.one("alias").isPresent()) {
                if (!named || mayHaveFiles(level)) {
                    throw findings.refuse(each, "directories are not served", advice(location));
                }
            } else if (!path.isEmpty() && files.kind(path) == FileResolver.Kind.FILE) {
                if (location.pass().isPresent()) {
                    throw findings.refuse(
                            each,
                            "this file's name would be passed to the servers",
                            "write: rewrite ^ %s break;".formatted(name));
                }
                responses.file(guard, each, path);
            }
        }
        if (named) {
            errors.jumpTo(guard, last);
        } else {
            responses.error(level, guard, last, Integer.parseInt(last.text().substring(1)));
        }
    }

    private boolean mayHaveFiles(Level level) {
        return ErrorPages.fileOf(level, "")
                .filter(
                        root ->
                                Interpolator.hasVariables(root)
                                        || files.kind(root) != FileResolver.Kind.ABSENT)
                .isPresent();
    }

    private static boolean onlyRewrites(Location location) {
        return !location.level().own().isEmpty()
                && location.level().own().stream()
                        .allMatch(each -> each.is("rewrite") && !each.text(2).equals("break"));
    }

    private static String advice(Location location) {
        return location.pattern().contains("acme-challenge")
                ? "run 'certbot --standalone --http-01-port 8402' and write: proxy_pass http://127.0.0.1:8402;"
                : "keep a web server for them and write: proxy_pass http://THERE;";
    }
}
