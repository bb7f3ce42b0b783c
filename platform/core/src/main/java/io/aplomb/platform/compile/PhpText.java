package io.aplomb.platform.compile;

import io.aplomb.base.BundledText;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Program;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The generator of a PHP instance: php-fpm, and {@code aplomb proxy} as its web server. Both run
 * under the application's account. FastCGI has no authentication, and lets its client run any code,
 * so it stays on a Unix socket in a private directory. For the balancers, the instance is an
 * ordinary HTTP server.
 *
 * <p>The files are passed in variables, each on one line. The command breaks that line after each
 * semicolon and brace, and puts the private directory in the place of {@code @PRIVATE@}, and the
 * real path of the shared files in the place of {@code @FILES@}.
 */
record PhpText(Platform platform, Application application, Program.Php php) {
    static final String COMMAND = BundledText.line(PhpText.class, "php-instance.sh");

    /**
     * The default number of processes. With PHP's default memory_limit, they take at most 2 GiB.
     */
    private static final String CHILDREN = "16";

    private static final int DEFAULT_BODY_MIB = 256;

    /** The variable that holds the web server's configuration. */
    static final String SITE = "PHP_SITE";

    private static final String POOL =
            """
            [global]; error_log = /dev/null; [application]; listen = @PRIVATE@/socket; clear_env = no; \
            pm = ondemand; pm.max_children = ${PHP_FCGI_CHILDREN}; catch_workers_output = yes; \
            decorate_workers_output = no; security.limit_extensions = .php; \
            php_admin_value[auto_prepend_file] = @PRIVATE@/guard.php;\
            """;

    /**
     * The web server's refusal of an upload, also of one that a link in the document root leads to.
     * It must precede FastCGI, because PHP obeys a {@code .user.ini} beside the script before it
     * runs any code. The root is the script, so that {@code $realpath_root} is its real path.
     */
    private static final String UPLOAD_CHECK =
            "if ($realpath_root ~ ^\\Q@FILES@\\E/) { return 403; } ";

    /**
     * The start of the script that precedes every other. It repeats that check, in case php-fpm has
     * chosen another file, and depends on no setting that a {@code .user.ini} can change.
     */
    private static final String GUARD =
            """
            if (strpos(realpath(getenv('SCRIPT_FILENAME') ?: '@FILES@/-') ?: '@FILES@/', '@FILES@/') === 0) \
            { http_response_code(403); exit; } \
            """;

    /** The variables of RFC 3875, and those that PHP applications also expect. */
    private static final String PARAMETERS =
            """
            SCRIPT_FILENAME @ROOT@$script
            SCRIPT_NAME $fastcgi_script_name
            PATH_INFO $info if_not_empty
            QUERY_STRING $query_string
            REQUEST_METHOD $request_method
            REQUEST_URI $request_uri
            REQUEST_SCHEME $public_scheme
            HTTPS $public_https if_not_empty
            CONTENT_TYPE $content_type
            CONTENT_LENGTH $content_length
            DOCUMENT_ROOT @ROOT@
            GATEWAY_INTERFACE CGI/1.1
            SERVER_SOFTWARE nginx
            SERVER_PROTOCOL $server_protocol
            SERVER_NAME $host
            SERVER_ADDR $server_addr
            SERVER_PORT $public_port
            REMOTE_ADDR $remote_addr
            REDIRECT_STATUS 200
            """;

    /** Returns the variables that the command needs, with references to the platform's. */
    Map<String, String> variables() {
        PhpSessions sessions = new PhpSessions(platform, application);
        return Map.of(
                "PHP_FCGI_CHILDREN",
                CHILDREN,
                "PHP_POOL",
                POOL + uploadLimits() + sessions.settings(),
                PhpSessions.VARIABLE,
                sessions.path(),
                "PHP_FILES",
                platform.files().isPresent() ? "${FILES}" : "",
                "PHP_GUARD",
                "<?php "
                        + (platform.files().isPresent() ? GUARD : "")
                        + PhpSessions.CHECKS
                        + PhpSessions.REMOVAL,
                SITE,
                site());
    }

    /** Returns a text with paths like those that the command puts into it. */
    static String withSamplePaths(String text) {
        return text.replace("@PRIVATE@", "/var/tmp/aplomb-php").replace("@FILES@", "/srv/files");
    }

    private String uploadLimits() {
        return " php_value[upload_max_filesize] = %1$dM; php_value[post_max_size] = %1$dM;"
                .formatted(maxBodyMib());
    }

    private int maxBodyMib() {
        return application.routing().policy().maxBodyMib().orElse(DEFAULT_BODY_MIB);
    }

    private String site() {
        String root = FileServerText.absolute(php.root());
        return FileServerText.user(application.account())
                + """
                error_log stderr; events { } http { access_log off; absolute_redirect off; server_tokens off; \
                default_type application/octet-stream; types { %s } client_max_body_size %dm; \
                map $http_x_forwarded_proto $public_scheme { https https; default http; } \
                map $http_x_forwarded_proto $public_https { https on; default ''; } \
                map $http_x_forwarded_proto $public_port { https 443; default 80; } \
                server { listen %s; root %s; index index.php index.html; %s\
                %s} }\
                """
                        .formatted(
                                FileServerText.TYPES,
                                maxBodyMib(),
                                platform.entry().address().v6() ? "[::]:${PORT}" : "${PORT}",
                                root,
                                FileServerText.htaccess(application, "$public_scheme")
                                        + FileServerText.clientAddress(platform)
                                        + uploadSpace()
                                        + staticLocations(),
                                pages(root));
    }

    /**
     * Returns the locations outside {@code static}. A path that names no file is a page of the
     * application, whatever it looks like, so the rules for files apply only to those that exist.
     */
    private String pages(String root) {
        String index = application.routing().path() + "/index.php";
        String parameters =
                PARAMETERS
                        .replace("@ROOT@", root)
                        .lines()
                        .map("fastcgi_param %s; "::formatted)
                        .collect(Collectors.joining());
        return """
        location / { try_files $uri $uri/ %1$s$is_args$args; } \
        location ~ (?s)^(?<script>.+?[.]php)(/|\\z) { fastcgi_split_path_info (?s)^(.+?[.]php)(/.*)\\z; set $info $fastcgi_path_info; \
        root %2$s$script; if (!-f $document_root) { rewrite ^(?!\\Q%1$s\\E\\z) %1$s last; return 404; } \
        if ($script ~ %3$s) { return 404; } %4$sfastcgi_pass unix:@PRIVATE@/socket; %5$s%6$s} \
        location ~ %3$s { if (-e $request_filename) { return 404; } rewrite ^ %1$s last; } \
        """
                .formatted(
                        index,
                        root,
                        FileServerText.HIDDEN,
                        platform.files().isPresent() ? UPLOAD_CHECK : "",
                        timeouts(),
                        parameters);
    }

    private String uploadSpace() {
        return platform.entry()
                .clients()
                .uploadSpace()
                .map("temp_path_max_size %s; "::formatted)
                .orElse("");
    }

    private String timeouts() {
        return application
                .routing()
                .policy()
                .timeoutS()
                .map("fastcgi_read_timeout %ds; fastcgi_send_timeout %<ds; "::formatted)
                .orElse("");
    }

    /**
     * With {@code ^~}, no request below these paths reaches PHP, or the outer rule for dot files.
     */
    private String staticLocations() {
        return php.staticDirectories().entrySet().stream()
                .map(each ->
                        "location ^~ %s/ { alias %s/; add_header X-Content-Type-Options nosniff; %s } "
                                .formatted(
                                        each.getKey(),
                                        FileServerText.absolute(each.getValue()),
                                        FileServerText.expires(application)
                                                + FileServerText.DOT_FILES))
                .collect(Collectors.joining());
    }
}
