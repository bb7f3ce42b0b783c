package io.aplomb.platform.file;

import static io.aplomb.platform.file.CommonShapes.DATABASE_NAME;
import static io.aplomb.platform.file.CommonShapes.DURATION;
import static io.aplomb.platform.file.CommonShapes.HOST;
import static io.aplomb.platform.file.CommonShapes.HOST_BYTES;
import static io.aplomb.platform.file.CommonShapes.LINE;
import static io.aplomb.platform.file.CommonShapes.LOCAL_PATH;
import static io.aplomb.platform.file.CommonShapes.MACHINES;
import static io.aplomb.platform.file.CommonShapes.NAME;
import static io.aplomb.platform.file.CommonShapes.PAGE;
import static io.aplomb.platform.file.CommonShapes.PATH;
import static io.aplomb.platform.file.CommonShapes.PORT;
import static io.aplomb.platform.file.CommonShapes.PREFIX;
import static io.aplomb.platform.file.CommonShapes.SIZE;
import static io.aplomb.platform.file.CommonShapes.TARGET;
import static io.aplomb.platform.file.CommonShapes.VARIABLE;
import static io.aplomb.platform.file.CommonShapes.WORD;
import static io.aplomb.platform.file.Shape.Key.optional;
import static io.aplomb.platform.file.Shape.Key.required;

import io.aplomb.platform.file.Shape.Count;
import io.aplomb.platform.file.Shape.Flag;
import io.aplomb.platform.file.Shape.Many;
import io.aplomb.platform.file.Shape.Named;
import io.aplomb.platform.file.Shape.Scalar;
import io.aplomb.platform.file.Shape.Section;
import io.aplomb.platform.file.Shape.Text;

/** The part of the {@link Grammar} that describes an application. */
final class ApplicationGrammar {
    private static final Section TOMCAT =
            new Section(
                    required(
                            "war", LOCAL_PATH, "The web archive, which is copied to the machines."),
                    optional(
                            "home",
                            LOCAL_PATH,
                            "Tomcat's directory on the machines. A relative path is copied to them. Default: /opt/tomcat."),
                    optional(
                            "instances",
                            new Count(1, 16),
                            "The instances on each machine, on consecutive ports. Default: 1."),
                    optional(
                            "alive",
                            TARGET,
                            "The page whose failure restarts Tomcat. Default: the application's first page."),
                    optional(
                            "java-home",
                            PATH,
                            "The Java installation. Default: the one that runs Aplomb."),
                    optional("java-options", LINE, "Options of the Java virtual machine."),
                    optional(
                            "public",
                            new Many(LINE),
                            "The directories of 'shared' outside WEB-INF, whose files Tomcat sends to any client."));

    private static final Many USED_VARIABLES =
            new Many(
                    new Text(
                            "[A-Za-z_][A-Za-z0-9_]*\\*?|\\*",
                            "the name of a variable, which can end with '*'"));

    private static final Many RELEASE_PATHS =
            new Many(
                    new Text(
                            "(?!(.*/)?\\.\\.?(/|$))[A-Za-z0-9_.+@][A-Za-z0-9_.+@-]*(/[A-Za-z0-9_.+@-]+)*",
                            "a path in the application's files, such as package.json"));

    private static final Many WRITABLE_PATHS =
            new Many(
                    new Text(
                            "[./]|(\\.?/)?(?!(.*/)?\\.\\.?(/|$))[A-Za-z0-9_.+@][A-Za-z0-9_.+@-]*(/[A-Za-z0-9_.+@-]+)*/?",
                            "a directory without spaces or wildcards, such as public/uploads"));

    private static final Section DEPENDENCIES =
            new Section(
                    required("run", LINE, "A shell command that installs them, such as npm ci."),
                    required(
                            "inputs",
                            RELEASE_PATHS,
                            "The files and directories that it reads. It is repeated when they change."),
                    required(
                            "keep",
                            RELEASE_PATHS,
                            "The directories that it writes, such as node_modules."),
                    optional(
                            "variables",
                            USED_VARIABLES,
                            "The variables that it gets, other than those that it names. Default: none."));

    private static final Section BUILD =
            new Section(
                    required("run", LINE, "A shell command."),
                    optional(
                            "variables",
                            USED_VARIABLES,
                            "The variables of 'environment' that it gets, other than those that it names. Default: none, or all if 'build' is only the command."));

    private static final Section WORKER =
            new Section(
                    required("command", LINE, "A program that stays in the foreground."),
                    optional(
                            "single",
                            new Flag(),
                            "Runs one in the cluster, instead of one on each machine. Default: false."),
                    optional("count", new Count(1, 16), "The number on each machine. Default: 1."),
                    optional(
                            "health",
                            LINE,
                            "A shell command that exits with 0 while the worker is healthy."),
                    optional(
                            "stop-timeout",
                            new Count(10, 90),
                            "The seconds between SIGTERM and SIGKILL. Default: 45."));

    private static final Section JOB =
            new Section(
                    required(
                            "schedule",
                            LINE,
                            "The five time fields of a crontab, such as \"30 3 * * *\"."),
                    required("command", LINE, "A shell command."),
                    optional(
                            "time-zone",
                            LINE,
                            "The zone of the schedule, such as Europe/Paris. Default: UTC."),
                    optional(
                            "timeout",
                            new Count(1, 604_800),
                            "The seconds after which a run is ended. Default: 3600."));

    private static final Named STATIC =
            new Named(
                    new Text(
                            "(/[A-Za-z0-9_.~-]+)+",
                            "a path without a final slash, such as /static"),
                    new Text(
                            "(\\$\\{FILES\\}|/?[A-Za-z0-9_.+@-]+)(/[A-Za-z0-9_.+@-]+)*",
                            "a directory, such as public or ${FILES}/media"));

    private static final Section LIMITS =
            new Section(
                    optional("memory", SIZE, "The memory, in MiB or GiB."),
                    optional(
                            "cpu",
                            new Text("[1-9][0-9]{0,4}%", "a percentage, such as 50% or 200%"),
                            "The processor time; 100% is one processor."));

    private static final Text IMAGE =
            new Text(
                    "[a-z0-9][A-Za-z0-9_.:/-]*@sha256:[0-9a-f]{64}|([a-z0-9][a-z0-9.:-]*/)?[a-z0-9][a-z0-9_./-]*:[A-Za-z0-9_][A-Za-z0-9_.-]*|[^@]+\\.tar(\\.gz)?",
                    "[REGISTRY/]NAME:TAG, [REGISTRY/]NAME@sha256:DIGEST, or an archive that ends with .tar or .tar.gz");

    private static final Text HOST_PATTERN =
            new Text(
                    "(\\*\\.)?" + HOST.pattern(),
                    "a domain name, such as www.example.org or \"*.example.org\"",
                    HOST_BYTES);
    private static final Text PATH_PATTERN =
            new Text(
                    "/[\\w.~@/-]*|(/[\\w.~@/-]*)?\\*[\\w.~@/-]*",
                    "a path with at most one '*', such as /config or \"*.yml\"");
    private static final Text CLIENTS =
            new Text(
                    "([0-9]+(\\.[0-9]+){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:.]+)(/[0-9]{1,3})?",
                    "an address or a network, such as 198.51.100.0/24");
    private static final Named REDIRECTS =
            new Named(
                    new Text(
                            HOST.pattern() + "|" + PAGE.pattern(),
                            "a domain name, or a path of ASCII letters, digits and the characters _ . ~ / -"),
                    new Text(
                            HOST.pattern()
                                    + "|(/|[A-Za-z][A-Za-z0-9+.-]*:)[\\w.~:@/?#\\[\\]!$&'()*+,;=%-]*",
                            "a domain name, a path or a URL; percent-encode spaces, and other characters that a URL cannot have",
                            Text.URL_BYTES));

    private static final Named HEADERS =
            new Named(
                    PATH_PATTERN,
                    new Named(
                            new Text(
                                    "[A-Za-z][A-Za-z0-9-]*",
                                    "a field name, such as X-Frame-Options"),
                            new Text(
                                    "([!-~]([ -~]*[!-~])?)?",
                                    "one line of ASCII text, or \"\" to remove the field",
                                    Text.LINE_BYTES)));

    private static final Section HEALTH =
            new Section(
                    optional(
                            "path",
                            TARGET,
                            "The page, which can have a query. Default: the application's first page."),
                    optional("port", PORT, "The port of that page. Default: the application's."),
                    optional(
                            "interval",
                            DURATION,
                            "The time between two checks of a healthy instance, up to 30s. Default: 1s."));

    static final Section APPLICATION =
            new Section(
                    optional(
                            "on",
                            MACHINES,
                            "The machines that run it. Default: all but the witness."),
                    optional("tomcat", TOMCAT, "Runs a web archive in Apache Tomcat."),
                    optional(
                            "command",
                            LINE,
                            "Runs a program that stays in the foreground and listens on $PORT."),
                    optional(
                            "php",
                            new Text(
                                    "/?[A-Za-z0-9_.+@-]+(/[A-Za-z0-9_.+@-]+)*",
                                    "a directory, such as public"),
                            "Runs the PHP scripts of this document root with php-fpm."),
                    optional(
                            "image",
                            IMAGE,
                            "Runs an OCI image with Podman, from a registry or a local archive."),
                    optional(
                            "docker-compatible",
                            new Flag(),
                            "Gives the image the users, the ports and the arguments that Docker would. Default: false."),
                    optional(
                            "limits",
                            LIMITS,
                            "The resources that each instance, worker and command may use."),
                    optional(
                            "dependencies",
                            DEPENDENCIES,
                            "A step before the build, which is repeated only if its inputs change."),
                    optional(
                            "build",
                            new Shape.Abbreviated(BUILD),
                            "A shell command that prepares a new copy of the files, on each machine."),
                    optional(
                            "shared",
                            WRITABLE_PATHS,
                            "The directories of its files or its image that are kept in the shared files, such as those for uploads."),
                    optional(
                            "scratch",
                            WRITABLE_PATHS,
                            "The directories in which it writes what may be lost. All others are read-only."),
                    optional(
                            "release",
                            LINE,
                            "A shell command that runs on one machine before a rollout, such as a migration."),
                    optional(
                            "lock-timeout",
                            new Count(1, 3600),
                            "The seconds for which the release command may wait for the lock of a table. Default: 3."),
                    optional(
                            "mask",
                            LINE,
                            "A shell command that removes personal data from a copy for a staging platform."),
                    optional(
                            "workers",
                            new Named(NAME, new Shape.Abbreviated(WORKER)),
                            "Processes that serve no HTTP, by name."),
                    optional(
                            "jobs",
                            new Named(NAME, JOB),
                            "Commands that run on a schedule, by name."),
                    optional(
                            "static",
                            STATIC,
                            "Directories that are served without the application, by path."),
                    optional(
                            "static-port",
                            PORT,
                            "The port of their server. Default: 1000 above the application's."),
                    optional(
                            "extensions",
                            new Many(WORD),
                            "PostgreSQL extensions for its database."),
                    optional(
                            "packages",
                            new Many(
                                    new Text(
                                            "[a-z0-9][a-z0-9+.-]{0,98}[a-z0-9+]",
                                            "the name of a Debian package, such as php-gd")),
                            "Further Debian packages that its machines need."),
                    optional(
                            "requires",
                            new Many(
                                    new Text(
                                            "(node|python3|ruby|php|java) ?>= ?[0-9]{1,3}(\\.[0-9]{1,3})?",
                                            "node, python3, ruby, php or java with its least version, such as node >= 20.9")),
                            "The least versions of the languages that its machines need."),
                    optional("service", WORD, "Runs a systemd unit or an init script."),
                    optional(
                            "agent",
                            new Text(
                                    "ocf:[A-Za-z0-9_-]+:[A-Za-z0-9_.-]+",
                                    "an agent, such as ocf:heartbeat:apache"),
                            "Runs an OCF resource agent."),
                    optional(
                            "parameters",
                            new Named(VARIABLE, new Scalar()),
                            "The parameters of the agent."),
                    optional(
                            "files",
                            LOCAL_PATH,
                            "A file or directory of the command, the PHP scripts or the agent, which is copied to the machines."),
                    optional(
                            "environment",
                            new Named(VARIABLE, new Scalar()),
                            "Its environment variables. Not for a service or an agent."),
                    optional(
                            "user",
                            WORD,
                            "An existing account that runs it and reads its files. Default: its own, app-NAME; root for a service or an agent."),
                    optional(
                            "database",
                            new Many(DATABASE_NAME),
                            "Its databases, whose owner has the name of the first. Default: the platform's for a single application, and otherwise its own name."),
                    optional(
                            "port",
                            PORT,
                            "The port on which it listens. Default: 8080, or one that derives from its name if another application has that."),
                    optional(
                            "host",
                            new Many(HOST_PATTERN),
                            "It receives only the requests for these names."),
                    optional(
                            "redirects",
                            REDIRECTS,
                            "Permanent redirects: of a name to a name, or of a path to a path or a URL."),
                    optional(
                            "timeout",
                            DURATION,
                            "The time for which a request waits while the instance sends nothing, up to 1d. Default: 60s."),
                    optional(
                            "max-body",
                            new Text("[1-9][0-9]{0,3}[MG]", "a size, such as 512M or 2G"),
                            "The largest body of a request, below 4G. Default: no limit, but 256M for PHP."),
                    optional("deny", new Many(PATH_PATTERN), "The paths that no client gets."),
                    optional(
                            "restrict",
                            new Named(PATH_PATTERN, new Many(CLIENTS)),
                            "The only client addresses that get a path, by path."),
                    optional(
                            "unbuffered",
                            new Many(PATH_PATTERN),
                            "The paths whose bodies the entry passes on as they arrive. A slow client then occupies an instance."),
                    optional(
                            "headers",
                            HEADERS,
                            "The header fields of responses, by path and name."),
                    optional(
                            "compress",
                            new Flag(),
                            "Whether the balancers compress text. Default: true."),
                    optional(
                            "htaccess",
                            new Flag(),
                            "Whether the access rules of .htaccess files apply to PHP scripts and static files. Default: true."),
                    optional(
                            "static-max-age",
                            DURATION,
                            "The time for which browsers may keep the files of static. Default: the browser decides."),
                    optional(
                            "path",
                            PREFIX,
                            "It receives only the requests below this path. Default: /."),
                    optional(
                            "health",
                            new Shape.Abbreviated(HEALTH),
                            "The page that the balancers check. Default: the application's first page."),
                    optional(
                            "session-cookie",
                            WORD,
                            "The cookie that keeps a client on one instance. Default: JSESSIONID for Tomcat."),
                    optional(
                            "compare-errors",
                            new Flag(),
                            "Undoes a rollout whose first instance fails more requests than the others. Default: true."),
                    optional(
                            "eject",
                            new Flag(),
                            "Takes an instance out of service if it fails requests that another answers. Default: true."),
                    optional(
                            "single",
                            new Flag(),
                            "Runs one instance in the cluster, which moves if its machine fails. Default: false."),
                    optional(
                            "spare",
                            MACHINES,
                            "Those of its machines that get requests only while all others are down."),
                    optional(
                            "start-timeout",
                            new Count(1, 3600),
                            "The seconds in which a new instance must become healthy. Default: 120."),
                    optional(
                            "stop-timeout",
                            new Count(10, 90),
                            "The seconds between SIGTERM and SIGKILL. Default: 45."));

    private ApplicationGrammar() {}
}
