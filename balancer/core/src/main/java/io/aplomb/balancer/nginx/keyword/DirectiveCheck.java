package io.aplomb.balancer.nginx.keyword;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.Suggestions;
import io.aplomb.base.config.ConfigToken;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Check of directives against the table. It reports unknown, refused, ineffective and misplaced
 * directives, and keeps those that the compiler must handle.
 */
public final class DirectiveCheck {

    /**
     * On/off directives whose value must be validated, because a misspelling would be read as off.
     */
    private static final Set<String> SWITCHES =
            Set.of(
                    "absolute_redirect",
                    "msie_padding",
                    "proxy_cache_background_update",
                    "proxy_cache_lock",
                    "reset_timedout_connection",
                    "ssl_stapling",
                    "ssl_stapling_verify",
                    "autoindex",
                    "autoindex_exact_size",
                    "autoindex_localtime",
                    "etag",
                    "fastcgi_buffering",
                    "fastcgi_intercept_errors",
                    "fastcgi_keep_conn",
                    "fastcgi_pass_request_body",
                    "fastcgi_pass_request_headers",
                    "fastcgi_request_buffering",
                    "log_not_found",
                    "proxy_pass_request_body",
                    "recursive_error_pages",
                    "chunked_transfer_encoding",
                    "daemon",
                    "gzip_vary",
                    "limit_conn_dry_run",
                    "limit_req_dry_run",
                    "master_process",
                    "port_in_redirect",
                    "proxy_buffering",
                    "proxy_ignore_client_abort",
                    "proxy_request_buffering",
                    "proxy_socket_keepalive",
                    "proxy_ssl_session_reuse",
                    "server_name_in_redirect",
                    "ssl",
                    "ssl_prefer_server_ciphers",
                    "ssl_session_tickets",
                    "grpc_ssl_server_name",
                    "grpc_ssl_verify",
                    "gzip",
                    "http2",
                    "ignore_invalid_headers",
                    "mirror_request_body",
                    "proxy_intercept_errors",
                    "proxy_protocol",
                    "proxy_ssl_server_name",
                    "proxy_ssl_verify",
                    "real_ip_recursive",
                    "ssl_preread",
                    "underscores_in_headers");

    private final Diagnostics diagnostics;

    private DirectiveCheck(Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
    }

    /** Returns the directives that have an effect, and reports all others. */
    public static List<Directive> check(List<Directive> all, Diagnostics diagnostics) {
        // A conf.d file has http directives at the top level.
        return new DirectiveCheck(diagnostics)
                .check(all, EnumSet.of(DirectiveContext.MAIN, DirectiveContext.HTTP));
    }

    private List<Directive> check(List<Directive> all, Set<DirectiveContext> contexts) {
        List<Directive> effective = new ArrayList<>();
        for (Directive each : all) {
            Optional<DirectiveSpec> rule = rule(each, contexts);
            if (rule.isPresent() && isEffective(each, rule.get())) {
                effective.add(inside(each, contexts));
            }
        }
        return effective;
    }

    private Directive inside(Directive directive, Set<DirectiveContext> contexts) {
        Set<DirectiveContext> inner = DirectiveContext.inside(directive.name().text(), contexts);
        return inner.isEmpty()
                ? directive
                : new Directive(
                        directive.name(), directive.arguments(), check(directive.inside(), inner));
    }

    private Optional<DirectiveSpec> rule(Directive directive, Set<DirectiveContext> contexts) {
        String name = directive.name().text();
        List<DirectiveSpec> named = DirectiveTable.named(name);
        Optional<DirectiveSpec> found =
                named.stream()
                        .filter(rule -> rule.contexts().stream().anyMatch(contexts::contains))
                        .findFirst();
        if (found.isPresent()) {
            return found;
        }
        if (named.isEmpty()) {
            String advice =
                    Suggestions.nearest(name, namesIn(contexts))
                            .map(suggestion -> "did you mean '" + suggestion + "'?")
                            .orElse(
                                    "docs/guides/migrating-from-nginx.md lists the known directives");
            error(directive.name(), "unknown directive '%s'".formatted(name), advice);
        } else {
            String where =
                    named.stream()
                            .flatMap(rule -> rule.contexts().stream())
                            .distinct()
                            .sorted()
                            .map(DirectiveContext::title)
                            .collect(Collectors.joining(", "));
            error(
                    directive.name(),
                    "'%s' is not allowed here".formatted(name),
                    "it belongs in: " + where);
        }
        return Optional.empty();
    }

    private static List<String> namesIn(Set<DirectiveContext> contexts) {
        return DirectiveTable.ROWS.stream()
                .filter(rule -> rule.contexts().stream().anyMatch(contexts::contains))
                .map(DirectiveSpec::name)
                .filter(name -> !name.endsWith("*"))
                .toList();
    }

    private boolean isEffective(Directive directive, DirectiveSpec rule) {
        ConfigToken name = directive.name();
        switch (rule.status()) {
            case REFUSED -> {
                if (!rule.isDefault(
                        directive.arguments().stream().map(ConfigToken::text).toList())) {
                    error(name, "'%s' is not available".formatted(name.text()), rule.note());
                }
                return false;
            }
            case ACCEPTED -> {
                diagnostics.notice(
                        name.position(),
                        name.width(),
                        "'%s' has no effect: %s".formatted(name.text(), rule.note()));
                return false;
            }
            case HONOURED, OBSOLETE -> {}
        }
        int count = directive.arguments().size();
        if (count < rule.minArguments() || count > rule.maxArguments()) {
            error(
                    name,
                    "'%s' has %d arguments".formatted(name.text(), count),
                    "it takes " + expectedCount(rule));
            return false;
        }
        if (SWITCHES.contains(name.text()) && !directive.text(0).matches("(?i)on|off")) {
            error(directive.at(0), "'%s' is a switch".formatted(name.text()), "write on or off");
            return false;
        }
        if ((directive.block() != null) != isBlock(rule)) {
            error(
                    name,
                    "'%s' %s"
                            .formatted(name.text(), isBlock(rule) ? "has no block" : "has a block"),
                    isBlock(rule) ? "write { ... } after it" : "end it with a semicolon");
            return false;
        }
        return true;
    }

    private static boolean isBlock(DirectiveSpec rule) {
        return switch (rule.name()) {
            case "events",
                    "http",
                    "stream",
                    "upstream",
                    "location",
                    "if",
                    "limit_except",
                    "types",
                    "map",
                    "geo" ->
                    true;
            case "server" ->
                    !rule.contexts().contains(DirectiveContext.UPSTREAM)
                            && !rule.contexts().contains(DirectiveContext.STREAM_UPSTREAM);
            default -> false;
        };
    }

    private static String expectedCount(DirectiveSpec rule) {
        if (rule.maxArguments() == Integer.MAX_VALUE) {
            return rule.minArguments() + " or more";
        }
        return rule.minArguments() == rule.maxArguments()
                ? Integer.toString(rule.minArguments())
                : rule.minArguments() + " to " + rule.maxArguments();
    }

    private void error(ConfigToken at, String message, String advice) {
        diagnostics.error(at.position(), at.width(), message, advice);
    }
}
