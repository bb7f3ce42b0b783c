package io.aplomb.platform.file;

import static io.aplomb.platform.file.CommonShapes.ADDRESSES;
import static io.aplomb.platform.file.CommonShapes.DATABASE_NAME;
import static io.aplomb.platform.file.CommonShapes.HOST;
import static io.aplomb.platform.file.CommonShapes.LINE;
import static io.aplomb.platform.file.CommonShapes.LOCAL_PATH;
import static io.aplomb.platform.file.CommonShapes.MACHINE;
import static io.aplomb.platform.file.CommonShapes.MACHINES;
import static io.aplomb.platform.file.CommonShapes.MAIL;
import static io.aplomb.platform.file.CommonShapes.NAME;
import static io.aplomb.platform.file.CommonShapes.PATH;
import static io.aplomb.platform.file.CommonShapes.PORT;
import static io.aplomb.platform.file.CommonShapes.PREFIXED_ADDRESS;
import static io.aplomb.platform.file.CommonShapes.SIZE;
import static io.aplomb.platform.file.CommonShapes.WORD;
import static io.aplomb.platform.file.Shape.Key.optional;
import static io.aplomb.platform.file.Shape.Key.required;

import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Option;
import io.aplomb.platform.file.Shape.Choice;
import io.aplomb.platform.file.Shape.Count;
import io.aplomb.platform.file.Shape.Declinable;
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
                    optional(
                            "tls",
                            new Declinable(TLS),
                            "Serves HTTPS, and redirects HTTP to it. For HTTP only, write none."),
                    optional(
                            "trusted-proxies",
                            new Many(PROXIES),
                            "The proxies or the CDN whose X-Forwarded-For and X-Forwarded-Proto are trusted."),
                    optional(
                            "proxy-protocol",
                            new Flag(),
                            "With true, the trusted proxies name the client in the PROXY protocol, and not in headers. Default: false."),
                    optional(
                            "check-delay",
                            new Count(0, 1_800),
                            "The seconds in which another balancer or the DNS follows a change of the health page. Default: 180."),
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
                    optional(
                            "on",
                            MACHINES,
                            "The servers. The first keeps its data, and is the first primary. Default: all machines but the witness."),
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
                    optional(
                            "disposable-tables",
                            new Many(
                                    new Text(
                                            "[^\\s,]+", "a table, such as app.cache or app.tmp_*")),
                            "The unlogged or MEMORY tables that a planned move may empty."),
                    optional("options", databaseOptions(), "Options of aplomb db set."));

    private static final Section VALKEY =
            new Section(
                    optional(
                            "on",
                            MACHINES,
                            "The servers. The first is the first primary. Default: all machines but the witness."),
                    optional(
                            "applications",
                            new Many(NAME),
                            "The applications that get REDIS_URL. Default: all."),
                    optional(
                            "durability",
                            new Choice(List.of("durable", "cache")),
                            "With cache, replies wait for no disk or replica, and a failure can lose the last writes. Default: durable."),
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
                    optional(
                            "on",
                            MACHINES,
                            "Two or three GlusterFS servers, or the only machine. Two need a witness. Default: the first three machines but the witness."),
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
                            "cache",
                            new Flag(),
                            "Lets the machines cache files, although an update under a lock can then be lost, and appended lines can be mixed. Default: false."),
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
                            "The interval for the shared files. Default: 5m."),
                    optional("keep", new Count(1, 99), "The newest backups to keep. Default: 7."),
                    optional(
                            "bandwidth",
                            new Count(1, 999_999_999),
                            "The KiB per second of a backup and its trial restore. Default: no limit."));

    private static final Text URL =
            new Text(
                    "https?://\\S+|\\{secret:[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}\\}",
                    "a URL, or a secret that contains one",
                    Text.URL_BYTES);

    private static final Section ALERTS =
            new Section(
                    optional("mail", new Many(MAIL), "Mail addresses."),
                    optional(
                            "mail-server",
                            new Text("[A-Za-z0-9.-]+(:[0-9]+)?", "HOST or HOST:PORT"),
                            "The SMTP server. Default: localhost."),
                    optional(
                            "mail-user",
                            new Text("[^\\s{}]+", "a login without spaces"),
                            "The login at the SMTP server."),
                    optional(
                            "mail-password",
                            new Text(
                                    "\\{secret:[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}\\}",
                                    "a secret, such as \"{secret:mail-password}\""),
                            "The secret with the password of that login."),
                    optional("mail-from", MAIL, "The sender's address. Default: the login."),
                    optional(
                            "webhook",
                            new Many(URL),
                            "URLs that receive each alert: Slack, Discord, Teams, ntfy, PagerDuty, or any receiver of JSON."),
                    optional(
                            "heartbeat",
                            URL,
                            "A URL that is requested every minute while the platform serves."));

    private static final Section LOGS =
            new Section(
                    required(
                            "syslog",
                            new Text(
                                    LogsReader.SERVER.pattern(),
                                    "HOST or HOST:PORT, such as logs.example.org:6514"),
                            "The server, which must use TLS. The default port is 6514."),
                    optional(
                            "ca-file",
                            PATH,
                            "A PEM file on each machine, by which it verifies that server. Default: the system's authorities."));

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

    /** The whole file. */
    static final Section FILE =
            new Section(
                    optional(
                            Inheritance.KEY,
                            BASE,
                            "A platform file in the same directory, whose keys this one inherits."),
                    optional(
                            StagingReader.KEY,
                            new Declinable(StagingReader.SECTION),
                            "The limits of a staging platform, or none. A file that extends a platform has them by default."),
                    required("name", NAME, "The name of the platform and of its cluster."),
                    required("machines", ADDRESSES, "The addresses of the machines, by host name."),
                    optional("witness", MACHINE, "The machine that only votes."),
                    optional(
                            DataReader.LAST_REPLICA,
                            new Choice(List.of("continue", "block")),
                            "Whether writes continue on one disk, or wait, while one of only two data servers is away."),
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
                            new Named(NAME, ApplicationGrammar.APPLICATION),
                            "The applications, by name."),
                    optional(
                            "random-secrets",
                            new Many(WORD),
                            "The secrets that get a random value, for which apply would otherwise ask."),
                    optional("database", DATABASE, "A replicated database."),
                    optional(
                            "valkey", VALKEY, "A replicated Valkey or Redis for each application."),
                    optional("files", FILES, "A directory that the applications share."),
                    optional(
                            "backups",
                            new Declinable(BACKUPS),
                            "Backups of the database, the files and the cluster's state, or none."),
                    optional(
                            "alerts", new Declinable(ALERTS), "The recipients of alerts, or none."),
                    optional("logs", LOGS, "A syslog server that gets a copy of the logs."),
                    optional(
                            "recovery-site",
                            RECOVERY_SITE,
                            "A second site, which keeps copies and can take over."));

    private Grammar() {}

    private static Section databaseOptions() {
        return new Section(
                Arrays.stream(Option.values())
                        .filter(Option::isPolicy)
                        .map(each -> optional(each.label(), new Scalar(), each.description()))
                        .toList());
    }
}
