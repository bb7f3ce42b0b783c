package io.aplomb.balancer.nginx.keyword;

import io.aplomb.base.config.Status;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Generator of {@code docs/guides/migrating-from-nginx.md} from the directive table. */
final class CompatibilityPage {

    private static final String HEAD =
            """
            # Migrating from nginx

            `aplomb proxy` runs an nginx load balancer configuration unmodified:

            ```
            aplomb proxy -c -f /etc/nginx/nginx.conf     # check it; changes nothing
            aplomb proxy -f /etc/nginx/nginx.conf        # serve
            ```

            A single `conf.d` file works too. Aplomb recognizes the language by the file name
            (`*nginx.conf`) or contents. The features of [the load balancer](load-balancer.md) remain
            available: statistics, the timeline, and reloads with `kill -HUP` that survive errors.

            ```nginx
            upstream shop {
                server 192.0.2.11:8080 weight=3;
                server 192.0.2.12:8080;
                server 192.0.2.13:8080 backup;
            }
            server {
                listen 80;
                server_name shop.example;
                location / {
                    proxy_pass http://shop;
                    proxy_set_header Host $host;
                    proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
                }
            }
            ```

            Tests send the same requests to nginx 1.22 and to Aplomb with the same configurations, and
            compare the status, headers, selected server and forwarded request. The differences are:

            - Directories are not served, and locations that serve one are refused. This includes
              Debian's welcome page: remove `sites-enabled/default`.
            - Requests are logged to syslog or standard output, not to files.
            - certbot's certificates and directives work, but renewals with `--nginx` or `--webroot`
              need a web server. Renew with `--standalone --http-01-port 8402`, and proxy
              `/.well-known/acme-challenge/` to that port. Renewed files are reloaded automatically.
            - A certificate is selected by the names it contains, or else the default server's is used.
            - Requests to servers use HTTP/1.1, whereas nginx 1.22 defaults to HTTP/1.0.
            - A request target with a `#`, or with a host that differs from the `Host` header, gets 400.
            - Captures (`$1`) of an `if` apply only inside it, and those of a `rewrite` only on its line.
            - A `map` of `$uri` or `$args` sees the request before any `rewrite`. Do not base access
              control on it.
            - A PROXY header is trusted from any client that can connect to a unix socket.
            - `/x` is redirected even if `location /x/` is `internal`.
            - Header names that a rule sets are lower case.
            - Responses have no `Server` header, and the default error pages look different.
            - An `error_page` that is a file or a `return` gets the `add_header` lines of the block in
              which the error occurred. If its file is missing, the status is unchanged.
            - A request that was sent to servers cannot move to another `proxy_pass`. Use `backup`
              servers instead.
            - An upstream that locations use with different settings (`proxy_next_upstream`, TLS,
              compression) becomes one backend per variant, each with its own rotation and `max_conns`.

            ## Directives

            Generated from the directive table (`directives.tsv` of `formats`, package `nginx`); a test
            compares the two. A directive is **honoured**, **accepted** (it has no effect, and a notice
            explains why) or **refused** (with its position and an alternative). An unlisted directive
            is refused too, and the closest one is suggested.
            """;

    private CompatibilityPage() {}

    /** Returns the page as Markdown, ending with a newline. */
    static String render() {
        StringBuilder page = new StringBuilder(HEAD);
        for (Status status : List.of(Status.HONOURED, Status.ACCEPTED, Status.REFUSED)) {
            page.append("\n### ").append(title(status)).append("\n\n");
            page.append("| directive | in | note |\n|---|---|---|\n");
            DirectiveTable.ROWS.stream()
                    .filter(rule -> rule.status() == status)
                    .forEach(rule -> page.append(row(rule)));
        }
        return page.toString();
    }

    private static String title(Status status) {
        String name = status.name().toLowerCase(Locale.ROOT);
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private static String row(DirectiveSpec rule) {
        return "| `%s` | %s | %s |\n"
                .formatted(rule.name(), contexts(rule.contexts()), rule.note());
    }

    private static String contexts(Set<DirectiveContext> contexts) {
        return contexts.stream()
                .sorted()
                .map(DirectiveContext::title)
                .collect(Collectors.joining(", "));
    }
}
