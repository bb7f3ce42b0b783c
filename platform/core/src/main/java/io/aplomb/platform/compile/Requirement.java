package io.aplomb.platform.compile;

import io.aplomb.databases.model.Engine;
import io.aplomb.platform.model.Account;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Backups;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Deployment;
import io.aplomb.platform.model.Entry;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Program;
import io.aplomb.platform.model.SharedFiles;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Something that a machine must have before the platform can run on it.
 *
 * @param anyOf its possible signs: the name of a program, {@code user:ACCOUNT[:NUMBER]}, {@code
 *     package:NAME}, that of a {@link Language}, or an absolute path in which {@code *} stands for
 *     a part of one directory's name
 * @param what its description, with Debian's name for a package
 * @param debianPackage the package that provides it, if that is known
 */
public record Requirement(
        String machine, List<String> anyOf, String what, Optional<String> debianPackage) {
    /** The prefix of a sign that is an account. */
    public static final String USER = "user:";

    /** The end of the sign of an account that has subordinate IDs. */
    public static final String RANGE = ":range";

    /** The prefix of a sign that is an installed Debian package, or a name that one provides. */
    public static final String PACKAGE = "package:";

    /**
     * The shell command that succeeds if the machine has the sign of a package in {@code $sign}. A
     * system without dpkg has other names for its packages, and is not asked for them.
     */
    public static final String PACKAGE_TEST =
            "! command -v dpkg-query >/dev/null"
                    + " || dpkg-query -W -f '${db:Status-Status} ${Package}, ${Provides},\\n'"
                    + " | grep -E '^(installed|triggers)' | grep -qF -e \" ${sign#*:},\" -e \" ${sign#*:} (\"";

    /**
     * The sign of a daemon that knows {@code {secret:NAME:url}} and {@link #PACKAGE}, and makes
     * builds read-only. An earlier one looks for a program of this name, and finds none.
     */
    public static final String DAEMON = "aplomb:after-1.0.0-rc3";

    private static final String PROGRAM = "the program ";
    private static final String EXTENSION = "PostgreSQL's extension ";

    /** The packages of most other extensions have the server's version in their names. */
    private static final String POSTGIS = "postgresql-postgis";

    /** The programs that Debian has in a package of the same name. */
    private static final Set<String> INTERPRETERS = Set.of("python3", "ruby", "perl");

    /** Returns the sign of an account. That of an application's own includes its number. */
    public static String sign(Account account) {
        return USER
                + account.name()
                + (account.id().isPresent() ? ":" + account.id().getAsInt() : "")
                + (account.hasRange() ? RANGE : "");
    }

    /** Returns whether it is a package that an application names. */
    public boolean isOfAnApplication() {
        return anyOf.getFirst().startsWith(PACKAGE);
    }

    /** Returns the language, if it is a version of one. */
    public Optional<Language> language() {
        return Language.of(anyOf.getFirst());
    }

    /** Returns whether a daemon without the sign {@link #DAEMON} denies it. */
    public boolean needsCurrentDaemon() {
        return isOfAnApplication() || language().isPresent();
    }

    /** Returns whether it is a program that a command runs. */
    public boolean isProgram() {
        return what.equals(PROGRAM + anyOf.getFirst());
    }

    /** Returns whether it is an extension of PostgreSQL whose package is not known. */
    public boolean isExtension() {
        return what.startsWith(EXTENSION);
    }

    /** Returns the requirements of a platform, without duplicates. */
    static List<Requirement> of(Platform platform, LocalFiles local) {
        Collector all = new Collector(new LinkedHashSet<>());
        for (Application each : platform.applications()) {
            all.account(each.on(), each.account());
            all.program(each.on(), each.program());
            if (each.program() instanceof Program.Image image && image.isTagged()) {
                all.install(platform.nodes(), "skopeo", "skopeo");
            }
            CommandPrograms.of(each).forEach(name -> all.command(each.on(), name));
            each.deployment().packages().forEach(it -> all.install(each.on(), it, PACKAGE + it));
            each.deployment().requires().forEach(it -> all.language(each.on(), it));
            for (String name : each.deployment().extensions()) {
                platform.database().ifPresent(it -> all.extension(it.on(), name));
            }
            if (each.program() instanceof Program.Php) {
                platform.database().ifPresent(it -> all.phpDriver(each.on(), it.engine()));
                if (new PhpSessions(platform, each).valkey().isPresent()) {
                    all.phpModule(each.on(), "php-redis", "redis.so");
                }
            }
            if (!each.deployment().limits().equals(Deployment.Limits.NONE)) {
                all.add(
                        each.on(),
                        "systemd with control groups of version 2, for the limits",
                        "/sys/fs/cgroup/system.slice/memory.max");
            }
        }
        platform.database().ifPresent(each -> all.database(platform, each));
        platform.valkeys().forEach(valkey -> all.valkey(valkey.on()));
        platform.files().ifPresent(each -> all.files(platform, each));
        platform.backups().ifPresent(each -> all.backups(platform, each));
        if (platform.entry().tls().orElse(null) instanceof Entry.Certificate(String path)
                && local.certificate(platform.entry()).isEmpty()) {
            all.add(platform.entry().balancers(), "the certificate " + path, path);
        }
        if (platform.entry().tls().orElse(null) instanceof Entry.Acme acme) {
            acme.caFile()
                    .ifPresent(path ->
                            all.add(platform.entry().balancers(), "the file " + path, path));
        }
        if (platform.link().filter(each -> each.options().containsKey("dns-name")).isPresent()) {
            all.install(platform.nodes(), "bind9-dnsutils", "nsupdate");
        }
        if (platform.network().encrypted()) {
            List<String> machines = List.copyOf(platform.machines().keySet());
            all.install(machines, "wireguard-tools", "wg");
            all.install(machines, "iproute2", "ip");
        }
        return List.copyOf(all.found());
    }

    private record Collector(Set<Requirement> found) {
        void add(List<String> machines, String what, String... anyOf) {
            add(machines, what, Optional.empty(), List.of(anyOf));
        }

        void add(List<String> machines, String what, Optional<String> name, List<String> anyOf) {
            machines.forEach(machine -> found.add(new Requirement(machine, anyOf, what, name)));
        }

        void install(List<String> machines, String name, String... anyOf) {
            add(machines, "the package " + name, Optional.of(name), List.of(anyOf));
        }

        void command(List<String> on, String name) {
            add(
                    on,
                    PROGRAM + name,
                    Optional.of(name).filter(INTERPRETERS::contains),
                    List.of(name));
        }

        void language(List<String> on, String condition) {
            String sign = condition.replace(" ", "");
            add(on, Language.of(sign).orElseThrow().description(sign), sign);
        }

        void program(List<String> on, Program program) {
            switch (program) {
                case Program.Tomcat it -> {
                    if (!it.hasLocalHome()) {
                        add(on, "Apache Tomcat in " + it.home(), it.home() + "/conf/web.xml");
                    }
                    it.javaHome().ifPresent(home -> add(on, "Java in " + home, home + "/bin/java"));
                }
                case Program.Command it -> {
                    String first = it.line().strip().split("\\s+", 2)[0];
                    // Anything else is a file of the release, or shell syntax.
                    if (first.matches("(/[\\w.+-]+)+|\\w[\\w.+-]*")
                            && !first.matches("exec|cd|export|while|for|if|umask|ulimit|set")) {
                        command(on, first);
                    }
                }
                case Program.Php _ ->
                        install(on, "php-fpm", "/usr/lib/php/*/sapi/fpm", "/usr/sbin/php-fpm");
                case Program.Image it -> {
                    if (it.isDockerCompatible()) {
                        install(on, "uidmap", "newuidmap");
                    }
                    install(on, "podman", "podman");
                    install(on, "catatonit", "/usr/libexec/podman/catatonit");
                }
                case Program.Service it -> {
                    String file =
                            "/systemd/system/" + it.name().replaceFirst("@.*", "@") + ".service";
                    add(
                            on,
                            "the service " + it.unit(),
                            "/etc" + file,
                            "/usr/lib" + file,
                            "/lib" + file,
                            "/etc/init.d/" + it.unit());
                }
                case Program.Agent it ->
                        add(
                                on,
                                "the agent %s, usually from the package resource-agents"
                                        .formatted(it.name()),
                                it.name().replaceFirst("ocf:(.*):", "/usr/lib/ocf/resource.d/$1/"));
            }
        }

        /** A server with the program in its PATH can keep its extensions anywhere. */
        void extension(List<String> on, String name) {
            String file = "/extension/" + name + ".control";
            List<String> signs =
                    List.of(
                            "/usr/share/postgresql/*" + file,
                            "/usr/pgsql-*/share" + file,
                            "/usr/local/pgsql/share" + file,
                            "postgres");
            if (name.matches("postgis(_(raster|sfcgal|tiger_geocoder|topology))?")) {
                add(on, "the package " + POSTGIS, Optional.of(POSTGIS), signs);
            } else {
                add(on, EXTENSION + name, Optional.empty(), signs);
            }
        }

        void phpDriver(List<String> on, Engine engine) {
            switch (engine.syntax()) {
                case POSTGRESQL -> phpModule(on, "php-pgsql", "pgsql.so");
                case MYSQL -> phpModule(on, "php-mysql", "mysqli.so");
            }
        }

        void phpModule(List<String> on, String name, String module) {
            install(on, name, "/usr/lib/php/*/" + module, "/usr/lib64/php/modules/" + module);
        }

        void account(List<String> on, Account account) {
            if (account.id().isPresent()) {
                add(on, "the program useradd", "useradd", sign(account));
            } else if (!account.equals(Account.ROOT)) {
                add(on, "the account " + account.name(), sign(account));
            }
        }

        void database(Platform platform, Database database) {
            List<String> on = database.on();
            switch (database.engine()) {
                case POSTGRESQL ->
                        install(
                                on,
                                "postgresql",
                                "/usr/lib/postgresql/*/bin/postgres",
                                "/usr/pgsql-*/bin/postgres",
                                "/usr/local/pgsql/bin/postgres",
                                "postgres");
                case VALKEY -> valkey(on);
                case MYSQL -> install(on, "mysql-server", "mysqld", "/usr/libexec/mysqld");
                case MARIADB, GALERA ->
                        install(on, "mariadb-server", "mariadbd", "/usr/libexec/mariadbd");
            }
            if (database.engine().isGroup()) {
                install(
                        on,
                        "galera-4",
                        "/usr/lib/*/libgalera_smm.so",
                        "/usr/lib64/*/libgalera_smm.so");
                install(on, "socat", "socat");
                if (on.size() % 2 == 0) {
                    install(platform.witness().stream().toList(), "galera-arbitrator-4", "garbd");
                }
            }
            boolean needsMariadbBackup =
                    switch (database.engine()) {
                        case MARIADB, GALERA -> true;
                        case POSTGRESQL, MYSQL, VALKEY -> false;
                    };
            if (needsMariadbBackup) {
                install(on, "mariadb-backup", "mariadb-backup");
            }
        }

        /** Debian 12 has no package of Valkey. */
        void valkey(List<String> on) {
            add(
                    on,
                    "the package valkey-server or redis-server",
                    Optional.of("redis-server"),
                    List.of("valkey-server", "redis-server"));
        }

        void files(Platform platform, SharedFiles files) {
            if (files.isVolume()) {
                install(files.on(), "glusterfs-server", "glusterd");
                install(platform.applicationMachines(), "glusterfs-client", "glusterfs");
            }
            if (files.isVolume() && files.on().size() > 1) {
                install(files.on(), "rsync", "rsync");
            }
            if (files.on().size() == 2) {
                install(platform.witness().stream().toList(), "glusterfs-server", "glusterd");
            }
            if (platform.link().isPresent()) {
                install(platform.applicationMachines(), "rsync", "rsync");
            }
            files.owner()
                    .ifPresent(name ->
                            account(platform.applicationMachines(), Account.existing(name)));
        }

        void backups(Platform platform, Backups backups) {
            install(platform.nodes(), "restic", "restic");
            platform.database().ifPresent(each -> install(each.on(), "fuse3", "fusermount"));
            platform.database()
                    .filter(each -> each.engine().protocol() == Engine.Protocol.POSTGRESQL)
                    .ifPresent(each -> install(each.on(), "zstd", "zstd"));
            platform.files()
                    .ifPresent(_ -> install(platform.applicationMachines(), "rsync", "rsync"));
            if (backups.location().startsWith("sftp:")) {
                install(platform.nodes(), "openssh-client", "ssh");
            }
        }
    }
}
