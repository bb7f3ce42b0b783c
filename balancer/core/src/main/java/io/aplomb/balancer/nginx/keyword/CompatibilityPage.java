package io.aplomb.balancer.nginx.keyword;

import io.aplomb.base.config.Status;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes {@code docs/migrating-from-nginx.md} from the table. */
public final class CompatibilityPage {

    private static final String HEAD =
            """
            # Migrating from nginx

            `aplomb proxy` runs the configuration of an nginx that balances load, as it stands:

            ```
            aplomb proxy -c -f /etc/nginx/nginx.conf     # check it; changes nothing
            aplomb proxy -f /etc/nginx/nginx.conf        # serve
            ```

            A file of `conf.d` alone will do too. The language is known by the name (`*nginx.conf`) or
            by what is in the file. All that [the load balancer](load-balancer.md) has is there: the
            statistics, the timeline, a reload with `kill -HUP` that a mistake cannot break.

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

            Tests put the same requests to nginx 1.22 and to Aplomb, with the same configurations:
            status, headers, the chosen server and what it sees are the same. What differs:

            - folders of files are not served: such locations are refused, with their place. Debian's
              welcome page is one: remove `sites-enabled/default`;
            - requests are logged to syslog or standard output, not to files;
            - certbot's certificates and lines work, but its renewals with `--nginx` or `--webroot` need
              a web server. Renew with `--standalone --http-01-port 8402`, and pass
              `/.well-known/acme-challenge/` to that port. Renewed files are taken over by themselves;
            - a certificate is chosen by the names in it, else it is that of the default server;
            - servers are asked with HTTP/1.1, where nginx 1.22 uses 1.0 unless told otherwise;
            - a target with a `#`, or with another host than the `Host` header, is answered with 400;
            - the groups (`$1`) of an `if` count inside of it only, those of a `rewrite` in its own line;
            - a `map` of `$uri` or `$args` sees the request before any `rewrite`: build no refusal on it;
            - a PROXY header is believed of all who can reach a unix socket;
            - `/x` gets a redirect even where `location /x/` is `internal`;
            - names of headers that a rule sets are in small letters;
            - answers have no `Server` header, and pages of errors look otherwise;
            - an `error_page` that is a file or a `return` gets the `add_header` lines of the place of
              the error; where its file is missing, the status stays;
            - a request that has gone to servers comes to no other `proxy_pass`: write `backup` servers;
            - an upstream that locations treat differently (`proxy_next_upstream`, TLS, compression) is
              a backend for each way, and each has its own turns and `max_conns`.

            ## Directives

            Generated from the table of directives (`directives.tsv` of `formats`, package `nginx`); a
            test compares the two. A directive is **honoured**; or **accepted**: it has no effect, and a
            notice says why; or **refused**, with its place and what to do instead. Whatever is in no
            row is refused too, with the nearest directive.
            """;

    private CompatibilityPage() {}

    /** The page, in Markdown, ended by a newline. */
    public static String render() {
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

    private static String row(Rule rule) {
        return "| `%s` | %s | %s |\n".formatted(rule.name(), places(rule.places()), rule.note());
    }

    private static String places(Set<Place> places) {
        return places.stream().sorted().map(Place::title).collect(Collectors.joining(", "));
    }
}
