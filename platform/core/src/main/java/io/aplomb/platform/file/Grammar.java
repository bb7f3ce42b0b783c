package io.aplomb.platform.file;

import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Option;
import io.aplomb.platform.file.Shape.Choice;
import io.aplomb.platform.file.Shape.Count;
import io.aplomb.platform.file.Shape.Flag;
import io.aplomb.platform.file.Shape.Many;
import io.aplomb.platform.file.Shape.Named;
import io.aplomb.platform.file.Shape.Scalar;
import io.aplomb.platform.file.Shape.Section;
import io.aplomb.platform.file.Shape.Text;
import java.util.Arrays;
import java.util.List;

/**
 * The keys of a platform file. The patterns also keep values from adding words or lines to the
 * generated configurations.
 */
final class Grammar {
    /** The longest name that the DNS allows (RFC 1035 section 2.3.4). */
    private static final int HOST_BYTES = 253;

    private static final Text NAME =
            new Text(
                    "[a-z][a-z0-9-]{0,23}",
                    "up to 24 lower-case letters, digits and '-', beginning with a letter");
    private static final Text MACHINE =
            new Text("[A-Za-z0-9][A-Za-z0-9.-]{0,62}", "a host name, as uname -n prints it");
    private static final Text HOST =
            new Text(
                    "[A-Za-z0-9][A-Za-z0-9.-]*",
                    "a domain name, such as www.example.org",
                    HOST_BYTES);
    private static final Text ADDRESS = new Text("[0-9A-Fa-f:.]+", "an IP address");
    private static final Text PREFIXED_ADDRESS =
            new Text(
                    "[0-9A-Fa-f:.]+(/[1-9][0-9]{0,2})?",
                    "an IP address, such as 192.0.2.100 or 192.0.2.100/24");
    private static final Text PATH =
            new Text("(/[A-Za-z0-9_.+@-]+)+", "an absolute path without spaces");
    private static final Text LOCAL_PATH = new Text(".+", "a path");
    private static final Text PREFIX =
            new Text("/|(/[A-Za-z0-9_.~-]+)+/?", "a path, such as /master");
    private static final Text PAGE = new Text("/[A-Za-z0-9_.~/-]*", "a path, such as /health");

    /** The origin form of RFC 9112 section 3.2.1. */
    private static final Text TARGET =
            new Text(
                    "/([\\w.~!$&'()*+,;=:@/?-]|%[0-9A-Fa-f]{2}){0,500}",
                    "a path with an optional query, such as /health?full=1; percent-encode spaces, and other characters that a URL cannot have",
                    Text.URL_BYTES);

    private static final Text WORD =
            new Text("[A-Za-z0-9_][A-Za-z0-9_.@-]{0,63}", "a name without spaces");
    private static final Text VARIABLE =
            new Text("[A-Za-z_][A-Za-z0-9_]*", "letters, digits and '_'");
    private static final Text MAIL = new Text("[A-Za-z0-9_.+-]+@[A-Za-z0-9.-]+", "a mail address");
    private static final Text LINE = new Text(".*\\S.*", "one line of text", Text.LINE_BYTES);
    private static final Text DATABASE_NAME =
            new Text("[a-z_][a-z0-9_]{0,31}", "up to 32 lower-case letters, digits and '_'");
    private static final Count PORT = new Count(1, 65_535);
    private static final Many MACHINES = new Many(MACHINE);
    private static final Named ADDRESSES = new Named(MACHINE, ADDRESS);

    private static final Section TLS =
            new Section(
                    optional(
                            "certificate",
                            new Text(
                                    "/?[A-Za-z0-9_.+@-]+(/[A-Za-z0-9_.+@-]+)*",
                                    "a path without spaces"),
                            "A PEM file with the certificate and its key, which is copied to the balancers. An absolute path can also name a file that each has."),
                    optional(
                            "acme",
                            MAIL,
                            "The contact address for a certificate from Let's Encrypt."),
                    optional("domains", new Many(HOST), "The names of that certificate."),
                    optional(
                            "directory",
                            new Text("https://[A-Za-z0-9._:/-]+", "an HTTPS URL"),
                            "The ACME directory of another authority."),
                    optional(
                            "ca-file",
                            PATH,
                            "A PEM file on each balancer, by which it verifies that directory."));

    private static final Text SIZE = new Text("[1-9][0-9]{0,5}[MG]", "a size, such as 512M or 2G");
    private static final Text PROXIES =
            new Text(
                    "([0-9]+(\\.[0-9]+){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:.]+)(/[1-9][0-9]{0,2})?",
                    "the address or network of a proxy, such as 198.51.100.0/24");
    private static final Count CLIENT_LIMIT = new Count(0, 1_000_000);

    private static final Section ENTRY_LIMITS =
            new Section(
                    optional(
                            "connections",
                            CLIENT_LIMIT,
                            "The open connections of one client address; 0 for no limit. Default: 1000, but 0 for an external entry without trusted proxies."),
                    optional(
                            "requests",
                            CLIENT_LIMIT,
                            "The unfinished requests of one client address; 0 for no limit. The default is that of connections."),
                    optional(
                            "min-body-rate",
                            CLIENT_LIMIT,
                            "The bytes per second at which a request's body must arrive; 0 for no limit. Default: 2048."),
                    optional(
                            "upload-space",
                            SIZE,
                            "The temporary files of each balancer and each PHP instance. Default and maximum: half of the free space."));

    private static final Section ENTRY =
            new Section(
                    optional(
                            "address",
                            PREFIXED_ADDRESS,
                            "A free address, which moves between the machines. Required, unless the entry is external."),
                    optional(
                            "ipv6",
                            new Text(
                                    "any|[0-9A-Fa-f]*:[0-9A-Fa-f:]+(/[1-9][0-9]{0,2})?",
                                    "an IPv6 address, such as 2001:db8::100, or any"),
                            "A free IPv6 address, which moves with the other. For an external entry, write any."),
                    optional(
                            "move",
                            LINE,
                            "A shell command that makes the provider route $ADDRESS to $MACHINE. Default: ARP moves the address."),
                    optional(
                            "external",
                            new Flag(),
                            "With true, another balancer or the DNS leads the clients to the machines. Default: false."),
                    optional(
                            "on",
                            MACHINES,
                            "The load balancers. Default: the machines that run an application."),
                    optional("tls", TLS, "Serves HTTPS, and redirects HTTP to it."),
                    optional(
                            "trusted-proxies",
                            new Many(PROXIES),
                            "The proxies or the CDN whose X-Forwarded-For and X-Forwarded-Proto are trusted."),
                    optional("limits", ENTRY_LIMITS, "The limits that apply to clients."),
                    optional(
                            "tcp",
                            new Named(
                                    new Text("[1-9][0-9]{0,4}", "a port"),
                                    new Text(
                                            NAME.pattern() + ":[1-9][0-9]{0,4}",
                                            "an application and its port, such as git:2022")),
                            "The application and its port to which TCP connections are forwarded, by port of the entry."),
                    optional(
                            "cache",
                            new Flag(),
                            "Caches the responses to clients without cookies. Default: false."),
                    optional(
                            "vcl",
                            LOCAL_PATH,
                            "Your own VCL program, in place of cache. Its backend is 127.0.0.1:6080."),
                    optional(
                            "haproxy",
                            LOCAL_PATH,
                            "Your own haproxy.cfg, in place of the generated one."),
                    optional(
                            "balancer",
                            new Flag(),
                            "With false, the only application runs on one machine at a time, with the address. Default: true."));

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
                    optional("java-options", LINE, "Options of the Java virtual machine."));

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
                    "[a-z0-9][a-z0-9.:-]*/[A-Za-z0-9_.:/-]+@sha256:[0-9a-f]{64}|[^@]+\\.tar(\\.gz)?",
                    "REGISTRY/NAME@sha256:DIGEST, as 'podman images --digests' shows them, or an archive that ends with .tar or .tar.gz");

    private static final Text HOST_PATTERN =
            new Text(
                    "(\\*\\.)?" + HOST.pattern(),
                    "a domain name, such as www.example.org or \"*.example.org\"",
                    HOST_BYTES);
    private static final Text PATH_PATTERN =
            new Text(
                    "/[\\w.~@/-]*|(/[\\w.~@/-]*)?\\*[\\w.~@/-]*",
                    "a path with at most one '*', such as /config or \"*.yml\"");
    private static final Text DURATION =
            new Text(
                    "[1-9][0-9]{0,7}s?|[1-9][0-9]{0,3}[mhd]", "a time, such as 90s, 10m, 2h or 7d");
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

    private static final Section APPLICATION =
            new Section(
                    required("on", MACHINES, "The machines that run it."),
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
                            "release",
                            LINE,
                            "A shell command that runs on one machine before a rollout, such as a migration."),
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

    private static final Section DATABASE =
            new Section(
                    required(
                            "engine",
                            new Choice(
                                    Arrays.stream(Engine.values())
                                            .filter(Engine::isSql)
                                            .map(Engine::label)
                                            .toList()),
                            "The database server."),
                    required(
                            "on",
                            MACHINES,
                            "Two or more servers, or the only machine. The first keeps its data, and is the first primary."),
                    optional(
                            "name",
                            DATABASE_NAME,
                            "The database and its owner. Default: the platform's name."),
                    optional(
                            "move-sessions",
                            new Flag(),
                            "Whether sessions survive a change of PostgreSQL's primary. Default: true."),
                    optional("port", PORT, "The servers' port. Default: the engine's usual one."),
                    optional(
                            "data-directory",
                            PATH,
                            "The servers' data. Default: that of the installed package."),
                    optional(
                            "password-secret",
                            WORD,
                            "Your secret with the owner's password. Default: a generated one."),
                    optional(
                            "settings",
                            new Named(
                                    new Text("[a-z][a-z0-9_.]*", "a name in lower case"),
                                    new Scalar()),
                            "Parameters of the servers, such as max_connections."),
                    optional(
                            "tune",
                            new Flag(),
                            "Whether the buffers are sized from the machines' memory, and statements are counted. Default: false."),
                    optional("options", databaseOptions(), "Options of aplomb db set."));

    private static final Section VALKEY =
            new Section(
                    required("on", MACHINES, "The servers. The first is the first primary."),
                    optional(
                            "applications",
                            new Many(NAME),
                            "The applications that get REDIS_URL. Default: all."),
                    optional(
                            "ports",
                            new Named(NAME, PORT),
                            "The servers' port, by application. Default: one from 16000 to 16998."),
                    optional(
                            "settings",
                            new Named(new Text("[a-z-]+", "a name in lower case"), new Scalar()),
                            "Parameters of the servers, such as maxmemory."));

    private static final Section FILES =
            new Section(
                    required(
                            "on",
                            MACHINES,
                            "Two or three GlusterFS servers, or the only machine. Two need a witness."),
                    required(
                            "mount",
                            PATH,
                            "The directory on the machines that run an application."),
                    required(
                            "disk",
                            PATH,
                            "The directory on which each server has mounted its disk."),
                    optional(
                            "root-disk",
                            new Flag(),
                            "Accepts a directory on the root file system. Default: false."),
                    optional(
                            "owner",
                            WORD,
                            "An account that owns the whole directory. Default: each application has its own directory in it."));

    private static final Text BACKUP_INTERVAL =
            new Text("[1-9][0-9]{0,3}[mhd]", "an interval, such as 30m, 6h or 1d");

    private static final Section BACKUPS =
            new Section(
                    required(
                            "to",
                            new Text(
                                    "/\\S+|sftp:\\w[\\w.-]*@[\\w.:\\[\\]-]+:/\\S+|s3:https?://[\\w.:\\[\\]-]+/[\\w./-]+(\\?(region=[\\w-]+(&bucket-lookup=(dns|path))?|bucket-lookup=(dns|path)(&region=[\\w-]+)?))?|rest:https?://[\\w.:\\[\\]-]+(/[\\w./-]*)?",
                                    "/DIRECTORY, sftp:USER@HOST:/DIRECTORY, s3:https://HOST/BUCKET[?region=REGION&bucket-lookup=dns] or rest:https://HOST"),
                            "The destination."),
                    optional(
                            "credentials",
                            WORD,
                            "Your secret with the SSH key, the S3 keys or the REST login."),
                    optional("every", BACKUP_INTERVAL, "The interval. Default: 1d."),
                    optional(
                            "files-every",
                            BACKUP_INTERVAL,
                            "The interval for the shared files. Default: the same."),
                    optional("keep", new Count(1, 99), "The newest backups to keep. Default: 7."),
                    optional(
                            "bandwidth",
                            new Count(1, 999_999_999),
                            "The KiB per second of a backup and its trial restore. Default: no limit."));

    private static final Text URL = new Text("https?://\\S+", "a URL", Text.URL_BYTES);

    private static final Section ALERTS =
            new Section(
                    optional("mail", new Many(MAIL), "Mail addresses."),
                    optional(
                            "mail-server",
                            new Text("[A-Za-z0-9.-]+(:[0-9]+)?", "HOST or HOST:PORT"),
                            "The SMTP server. Default: localhost."),
                    optional("webhook", new Many(URL), "URLs that receive each alert as JSON."),
                    optional(
                            "heartbeat",
                            URL,
                            "A URL that is requested every minute while the platform serves."));

    private static final Section RECOVERY_SITE =
            new Section(
                    required("name", NAME, "The name of its cluster."),
                    required("machines", ADDRESSES, "Its machines, by host name."),
                    optional("witness", MACHINE, "The machine that only votes."),
                    optional(
                            "address",
                            PREFIXED_ADDRESS,
                            "Its entry address; required unless the entry is external."),
                    required(
                            "applications",
                            MACHINES,
                            "The machines that run the balancers and all applications."),
                    optional("database", MACHINES, "The servers that copy the database."),
                    optional(
                            "files",
                            MACHINES,
                            "The servers of its volume. Default: a directory on its only application machine."),
                    optional(
                            "options",
                            new Named(NAME, new Scalar()),
                            "Options of aplomb site set, for both sites."));

    /** The whole file. */
    private static final Section ALLOWED =
            new Section(
                    optional(
                            "database",
                            new Many(PROXIES),
                            "The hosts that may reach the database servers."),
                    optional("metrics", new Many(PROXIES), "The hosts that may read the metrics."),
                    optional(
                            "all",
                            new Many(PROXIES),
                            "The hosts that may reach all internal ports."));

    private static final Section PROTECTION =
            new Section(
                    optional(
                            "firewall",
                            new Flag(),
                            "Whether the internal ports are closed to other hosts."),
                    optional("allow", ALLOWED, "The other hosts that the firewall admits."),
                    optional(
                            "encrypt",
                            new Flag(),
                            "Whether WireGuard encrypts the traffic between the machines; by default if an address is public."));

    static final Text BASE = new Text("[\\w][\\w.-]*", "the name of a file, such as platform.yaml");

    static final Section FILE =
            new Section(
                    optional(
                            Inheritance.KEY,
                            BASE,
                            "A platform file in the same directory, whose keys this one inherits."),
                    required("name", NAME, "The name of the platform and of its cluster."),
                    required("machines", ADDRESSES, "The addresses of the machines, by host name."),
                    optional("witness", MACHINE, "The machine that only votes."),
                    optional(
                            "timing",
                            new Choice(List.of("default", "fast", "relaxed")),
                            "The cluster's timing profile."),
                    optional(
                            "network",
                            PROTECTION,
                            "The protection of the internal ports and traffic."),
                    required("entry", ENTRY, "The address that clients use."),
                    required(
                            "applications",
                            new Named(NAME, APPLICATION),
                            "The applications, by name."),
                    optional("database", DATABASE, "A replicated database."),
                    optional(
                            "valkey", VALKEY, "A replicated Valkey or Redis for each application."),
                    optional("files", FILES, "A directory that the applications share."),
                    optional(
                            "backups",
                            BACKUPS,
                            "Backups of the database, the files and the cluster's state."),
                    optional("alerts", ALERTS, "The recipients of alerts."),
                    optional(
                            "recovery-site",
                            RECOVERY_SITE,
                            "A second site, which keeps copies and can take over."));

    private Grammar() {}

    private static Section databaseOptions() {
        return new Section(
                Arrays.stream(Option.values())
                        .filter(Option::isChangeable)
                        .map(each -> optional(each.label(), new Scalar(), each.description()))
                        .toList());
    }

    private static Shape.Key required(String name, Shape shape, String description) {
        return new Shape.Key(name, true, shape, description);
    }

    private static Shape.Key optional(String name, Shape shape, String description) {
        return new Shape.Key(name, false, shape, description);
    }
}
