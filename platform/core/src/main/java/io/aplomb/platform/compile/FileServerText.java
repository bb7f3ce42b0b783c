package io.aplomb.platform.compile;

import io.aplomb.platform.model.Account;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Deployment;

/**
 * The generator of the nginx.conf with which {@code aplomb proxy} serves an application's static
 * files. That process runs under the application's account. The entry's balancer must not open the
 * files, because a link among them could lead it to its own keys.
 */
final class FileServerText {
    /** The page that the balancers check. */
    static final String HEALTH = "/.aplomb-static";

    /** The variable that holds the text. */
    static final String VARIABLE = "STATIC_CONFIGURATION";

    /**
     * The command, which reads the text from a file that has no name any more. The proxy recognizes
     * the language by its lines.
     */
    static final String COMMAND =
            "f=$(mktemp) && printenv %s | sed 's/[;{}] /&\\n/g' >$f && exec <$f && rm $f && exec aplomb proxy -f /dev/stdin"
                    .formatted(VARIABLE);

    /** The contents of the block {@code types}. */
    static final String TYPES =
            "text/html html htm; text/css css; text/javascript js mjs; text/plain txt; text/csv csv;"
                    + " application/json json map; application/xml xml; application/pdf pdf; application/wasm wasm;"
                    + " application/manifest+json webmanifest; image/png png; image/jpeg jpg jpeg; image/gif gif;"
                    + " image/webp webp; image/avif avif; image/svg+xml svg; image/x-icon ico; font/woff woff;"
                    + " font/woff2 woff2; font/ttf ttf; audio/mpeg mp3; video/mp4 mp4; video/webm webm;";

    /** The location that hides files such as {@code .env}, and directories such as {@code .git}. */
    static final String DOT_FILES = "location ~ /[.](?!well-known/) { return 404; }";

    private FileServerText() {}

    /** Returns the text on one line, with references to the platform's variables. */
    static String of(Deployment.StaticFiles files, String endpoint, Application application) {
        StringBuilder locations = new StringBuilder();
        files.directories()
                .forEach(
                        (path, directory) ->
                                locations.append(
                                        " location %s/ { alias %s/; %s}"
                                                .formatted(
                                                        path,
                                                        absolute(directory),
                                                        expires(application))));
        return user(application.account())
                + ("error_log stderr; events { } http { access_log off; absolute_redirect off;"
                                + " default_type application/octet-stream; types { %s } server { listen %s; add_header X-Content-Type-Options nosniff;"
                                + " location / { return 404; } location = %s { return 204; } %s%s } }")
                        .formatted(TYPES, endpoint, HEALTH, DOT_FILES, locations);
    }

    /**
     * Returns the directive that lets browsers keep an application's static files, or an empty
     * text.
     */
    static String expires(Application application) {
        return application
                .routing()
                .policy()
                .staticMaxAgeS()
                .map("expires %ds; "::formatted)
                .orElse("");
    }

    /** Returns the directive without which a web server that root starts would change to nobody. */
    static String user(Account account) {
        return account.equals(Account.ROOT) ? "user root; " : "";
    }

    /** Returns the path on the machines of a directory that may be relative to the release. */
    static String absolute(String directory) {
        return directory.matches("[/$].*") ? directory : "${RELEASE}/" + directory;
    }
}
