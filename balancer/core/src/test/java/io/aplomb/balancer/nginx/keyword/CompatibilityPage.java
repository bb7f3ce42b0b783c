package io.aplomb.balancer.nginx.keyword;

import io.aplomb.base.config.Status;
import io.aplomb.testkit.KeywordList;
import java.util.stream.Collectors;

/** Generator of {@code docs/guides/migrating-from-nginx.md} from the directive table. */
final class CompatibilityPage {

    private static final String HEAD =
            """
            # Migrating from nginx

            This guide is for those who replace nginx and keep its configuration. In a platform file, `entry` and an
            application's `php` and `static` do the same work.

            ```
            aplomb proxy -c -f /etc/nginx/nginx.conf     # check it; changes nothing
            aplomb proxy -f /etc/nginx/nginx.conf        # serve
            ```

            A single `conf.d` file works too. Aplomb recognizes the language by the file name
            (`*nginx.conf`) or contents.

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

            ## Differences from nginx 1.22

            - certbot's certificates and `--webroot` work, and renewed files are reloaded automatically. Its
              `--nginx` plugin does not, because it runs the nginx program.
            - A certificate is selected by the names it contains, or else the default server's is used.
            - A `#` and what follows it are removed from a request target. The host of an absolute target
              replaces the `Host` header. HTTP/0.9 requests, and a `Host` that is not a host name, get 400.
            - Captures (`$1`) of an `if` apply only inside it, and those of a `rewrite` only on its line.
            - A name that `proxy_pass` takes from a variable has one address at a time. All addresses of other
              names are tried.
            - A `map` of `$uri` or `$args` sees the request before any `rewrite`. Do not base access
              control on it.
            - A PROXY header is trusted from any client that can connect to a unix socket.
            - `/x` is redirected even if `location /x/` is `internal`.
            - Header names that a rule sets are lower case.
            - DHE ciphers are not available, so a client needs an ECDHE or RSA cipher from `ssl_ciphers`.
            - A response from `proxy_cache` has no `Age`, even if the server sent one.
            - A request body can go to a second location's servers (`error_page 502 = @fallback`) if it was
              buffered or fits in one buffer, and `proxy_cache` did not handle it. Otherwise the client gets 502.
            - An upstream that locations use with different settings (`proxy_next_upstream`,
              TLS) becomes one backend per variant, each with its own rotation and `max_conns`.

            ## Files, PHP and subrequests

            `root`, `alias`, `index`, `try_files`, `error_page`, `autoindex`, ranges and conditional requests work
            as in nginx, and so do `fastcgi_pass`, `auth_request` and `X-Accel-Redirect`.

            - The serving user must be able to read the files. Under [`aplomb daemon`](service.md) that is `aplomb`,
              unless the file has a `user`.
            - A request never leaves the `root` or `alias` by a `..` segment. nginx permits that with
              `location /img { alias /srv/img/; }` or with a variable in a file name; here the response is 404.
              That includes `SCRIPT_FILENAME`. Symbolic links are followed.
            - Other threads open and read what the kernel has not cached, and all files on NFS or GlusterFS, so a slow
              disk delays only the requests that need it.
            - A FastCGI application's standard error is not logged.

            ## The process

            Started by root, the proxy serves as the configuration's `user`, or else as `nobody`. A
            [supervisor](data-plane.md) keeps root's privileges, as nginx's master does. It stays in the
            foreground unless the file says `daemon on`, and writes a pid file only if `pid` names one.

            The signals and `-s` have nginx's meanings, except that `WINCH` is ignored after `USR2`: the old process
            serves until `QUIT`.

            Java's tools send `QUIT` to attach to a process, so `jcmd` and `jstack` stop this one. Under
            [`aplomb daemon`](service.md) the signals have the daemon's meanings, and a log file that was renamed
            is reopened within a second without any signal.

            ## Logs

            `access_log` and `error_log` write to files, syslog, `/dev/stdout` and `/dev/stderr` in nginx's
            formats. A relative path starts at the directory of the configuration. A thread for each file does
            the writing; if the disk is more than 8 MB behind, lines are dropped and counted as `DroppedLogs`.

            The error log gets failures of servers, refused reloads, and requests rejected by `limit_req`,
            `limit_conn`, `deny`, `auth_basic` or `client_max_body_size`. An unknown user is logged as a
            `password mismatch`. Other messages about the process go to standard error.

            Root opens the files. Where `user` can modify a directory on the path, root follows no link there.

            ## Buffering

            Requests and responses are buffered as in nginx, but a server's connection counts towards `max_conns` and
            `$upstream_response_time` until the client has the response.

            What exceeds the memory buffers goes to a temporary file. If that cannot be written, a request gets
            500, and a response continues at the pace of the client.

            Unlike in nginx, these files have a bound. They leave a reserve of 5 percent of the file system, or 1 GiB if that
            is less. Together they take at most half of the remaining free space, and at most `temp_path_max_size`. One client
            address takes at most half of what the others leave of that bound. Beyond that, its request gets 413.

            ## Limitations

            The list of [refused directives](#refused) gives an alternative to each. The most common are `uwsgi_pass`,
            `fastcgi_cache`, `ssi`, `limit_rate` and `disable_symlinks`. In addition, `stream` supports neither TLS nor
            UDP, `geo` ignores the port of an address, and `expires modified` is not supported.

            ## Directives

            Generated from the directive table (`directives.tsv` of the module `balancer/core`); a test
            compares the two. A directive is **honoured**, **accepted** (it has no effect, and a notice
            explains why) or **refused** (with its position and an alternative). An unlisted directive
            is refused too, and the closest one is suggested. A directive is supported in a `stream` block only if it
            is marked "stream"; the mark does not exclude its usual places in `http`.
            """;

    private CompatibilityPage() {}

    /** Returns the page as Markdown, ending with a newline. */
    static String render() {
        KeywordList<Status> list = new KeywordList<>();
        for (DirectiveSpec rule : DirectiveTable.ROWS) {
            list.add(rule.status(), rule.name(), qualifier(rule), rule.note());
        }
        return HEAD + list.render("### %s");
    }

    /** Names the contexts only to distinguish two rows, or to show that {@code stream} is one. */
    private static String qualifier(DirectiveSpec rule) {
        String contexts =
                rule.contexts().stream()
                        .sorted()
                        .map(DirectiveContext::title)
                        .collect(Collectors.joining(", "));
        if (DirectiveTable.ROWS.stream().filter(row -> row.name().equals(rule.name())).count()
                > 1) {
            return contexts;
        }
        return contexts.contains("stream") ? "stream" : "";
    }
}
