package io.aplomb.databases.postgresql;

import com.sun.management.OperatingSystemMXBean;
import io.aplomb.cluster.pki.HostIdentity;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.server.Account;
import io.aplomb.databases.server.Environment;
import io.aplomb.host.security.Pem;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Aplomb's part of the server's configuration: parameters in postgresql.auto.conf, a marked block
 * in pg_hba.conf and in pg_ident.conf, the password file and the certificate. Not thread-safe.
 */
final class ConfigurationFiles {
    /** The file with the replication password, relative to the data directory. */
    static final String PASSWORD_FILE = "aplomb.pgpass";

    private static final String CERTIFICATE_FILE = "aplomb.pem";
    private static final String BEGIN = "# Begin of the lines that Aplomb maintains\n";
    private static final String END = "# End of the lines that Aplomb maintains\n";
    private static final String QUORUM_GUARD =
            "%s = '%s' # added by Aplomb; postgresql.auto.conf overrides it\n"
                    .formatted(
                            SynchronousStandbys.PARAMETER,
                            SynchronousStandbys.format(SynchronousStandbys.BLOCKED));

    private final Environment environment;
    private final Installation installation;
    private final Account account;
    private final WatchedFiles watched;
    private final Path automatic;
    private @Nullable RuleFiles ruleFiles;
    private String localUsers = Session.MONITOR;

    /** The places of pg_hba.conf and pg_ident.conf. */
    private record RuleFiles(Path access, Path users) {}

    ConfigurationFiles(Environment environment, Installation installation) {
        this.environment = environment;
        this.installation = installation;
        this.account = installation.account();
        this.watched = new WatchedFiles(account);
        this.automatic = installation.data().resolve("postgresql.auto.conf");
    }

    /**
     * Writes everything that does not depend on the server's role.
     *
     * @param bootstrap whether the daemon may also connect as {@code postgres}, to create its roles
     */
    void install(boolean bootstrap) throws IOException, InterruptedException {
        String password = environment.secret(environment.settings().replicationSecret());
        account.write(
                installation.data().resolve(PASSWORD_FILE),
                "*:*:*:%s:%s\n".formatted(Session.REPLICATION, password));
        setAdministratorParameters();
        Map<String, String> parameters = fixedParameters();
        if (account.read(automatic).contains(CERTIFICATE_FILE)
                || installation.configured("ssl").equals("off")) {
            writeCertificate();
            parameters.putAll(
                    Map.of(
                            "ssl",
                            "on",
                            "ssl_cert_file",
                            CERTIFICATE_FILE,
                            "ssl_key_file",
                            CERTIFICATE_FILE));
        }
        set(parameters);
        ruleFiles = null;
        localUsers = bootstrap ? Session.MONITOR + ",postgres" : Session.MONITOR;
        restoreRules();
        Path startMode = installation.configuration().resolveSibling("start.conf");
        if (Files.exists(startMode)) {
            account.write(startMode, "# Aplomb starts and stops this server.\nmanual\n");
            String _ = account.run("chmod", "644", startMode.toString());
        }
    }

    /**
     * Writes Aplomb's lines in pg_hba.conf and pg_ident.conf, and returns whether any was missing
     * or misplaced. If none was, it only reads the two files.
     */
    boolean restoreRules() throws IOException, InterruptedException {
        RuleFiles files = ruleFiles;
        if (files == null) {
            files =
                    new RuleFiles(
                            Path.of(installation.configured("hba_file")),
                            Path.of(installation.configured("ident_file")));
            ruleFiles = files;
        }
        String daemon = account.switched() ? "root" : account.name();
        String users =
                "aplomb %s %s\naplomb %s postgres\naplomb postgres postgres\naplomb %s %s\n"
                        .formatted(daemon, Session.MONITOR, daemon, daemon, VerifyingSession.ROLE);
        boolean changed = replaceBlock(files.access(), accessRules());
        changed |= admitOwners(files.access());
        changed |= replaceBlock(files.users(), users);
        return changed;
    }

    /** Returns whether a parameter that {@link #install} writes is missing in its file. */
    boolean lacksParameters() throws IOException, InterruptedException {
        Set<String> present =
                watched.read(automatic)
                        .lines()
                        .map(ConfigurationFiles::name)
                        .collect(Collectors.toSet());
        return !present.containsAll(fixedParameters().keySet())
                || !present.containsAll(administratorParameters().keySet());
    }

    /**
     * Makes commits wait if {@code ALTER SYSTEM RESET} removes the quorum, until the daemon has set
     * it again. A main file outside the data directory is the administrator's, and is left alone.
     */
    void guardQuorum() throws IOException, InterruptedException {
        Path main = installation.configuration();
        if (main.startsWith(installation.data())
                && watched.read(automatic).contains(SynchronousStandbys.PARAMETER + " = 'ANY ")
                && !watched.read(main).contains(QUORUM_GUARD)) {
            account.write(main, watched.read(main).stripTrailing() + '\n' + QUORUM_GUARD);
        }
    }

    private static String name(String line) {
        return line.strip().split("[\\s=]", 2)[0];
    }

    private Map<String, String> fixedParameters() {
        Settings settings = environment.settings();
        boolean all = settings.text(Option.LISTEN).equals("all");
        Map<String, String> parameters = new TreeMap<>();
        parameters.put("listen_addresses", all ? "*" : environment.address(environment.node()));
        parameters.put("port", Integer.toString(settings.port()));
        parameters.put("hot_standby", "on");
        parameters.put("fsync", "on");
        parameters.put("synchronous_commit", "on");
        parameters.put("wal_log_hints", "on"); // for pg_rewind
        parameters.put("restart_after_crash", "off"); // a failover is faster than a recovery
        parameters.put("recovery_target_timeline", "latest");
        parameters.put("max_slot_wal_keep_size", settings.text(Option.MAX_RETAINED_LOG) + "MB");
        // A promoted standby has had no slots, and must still have the log for the others.
        int keptMb = Math.min(settings.number(Option.MAX_RETAINED_LOG), 128);
        parameters.put("wal_keep_size", keptMb + "MB");
        parameters.put("wal_retrieve_retry_interval", "500ms");
        return parameters;
    }

    /** Writes the certificate again, unless the server has the administrator's. */
    void renewCertificate() throws IOException, InterruptedException {
        if (account.read(automatic).contains(CERTIFICATE_FILE)) {
            writeCertificate();
        }
    }

    private void writeCertificate() throws IOException, InterruptedException {
        HostIdentity identity = environment.certificate();
        try {
            account.write(
                    installation.data().resolve(CERTIFICATE_FILE),
                    Pem.of(identity.certificate()) + Pem.of(identity.key()));
        } catch (GeneralSecurityException unusable) {
            throw new IOException(
                    "the certificate is unusable: " + unusable.getMessage(), unusable);
        }
    }

    private String accessRules() {
        StringBuilder rules = new StringBuilder();
        rules.append("local postgres %s peer map=aplomb\n".formatted(localUsers));
        rules.append(
                "local all %s,%s peer map=aplomb\n"
                        .formatted(Session.MONITOR, VerifyingSession.ROLE));
        Set<String> sources = new TreeSet<>();
        for (Member member : environment.set().members()) {
            String address = environment.address(member.node());
            // Connections to any loopback address come from the first one.
            sources.add(address.startsWith("127.") ? "127.0.0.1" : address);
        }
        sources.addAll(environment.settings().remoteServers().values());
        for (String address : sources) {
            rules.append(
                    "hostssl replication,postgres %s %s/%d scram-sha-256\n"
                            .formatted(
                                    Session.REPLICATION,
                                    address,
                                    address.contains(":") ? 128 : 32));
        }
        return rules.toString();
    }

    /**
     * Adds the rules that let the owners of databases connect. These rules come last, so that the
     * administrator's own rules take precedence.
     *
     * @return whether the file has changed
     */
    private boolean admitOwners(Path file) throws IOException, InterruptedException {
        List<String> owners =
                new ArrayList<>(
                        List.of(
                                "samerole +" + Session.OWNERS,
                                "samerole +" + Roles.TEMPORARY_USERS));
        OwnedDatabase.of(environment.settings())
                .ifPresent(each -> owners.add("\"%s\" \"%s\"".formatted(each.name(), each.user())));
        String known = watched.read(file);
        String missing =
                owners.stream()
                        .map("host %s all scram-sha-256 # added by Aplomb\n"::formatted)
                        .filter(rule -> !known.contains(rule))
                        .collect(Collectors.joining());
        if (!missing.isEmpty()) {
            account.write(file, known.stripTrailing() + '\n' + missing);
        }
        return !missing.isEmpty();
    }

    /**
     * Replaces Aplomb's block of lines in a file. The block comes first, because the server uses
     * the first line that matches.
     *
     * @return whether the file has changed
     */
    private boolean replaceBlock(Path file, String lines) throws IOException, InterruptedException {
        String known = watched.read(file);
        String others =
                known.replaceFirst("(?s)" + Pattern.quote(BEGIN) + ".*?" + Pattern.quote(END), "");
        String wanted = BEGIN + lines + END + others;
        if (!wanted.equals(known)) {
            account.write(file, wanted);
        }
        return !wanted.equals(known);
    }

    /**
     * Gives a copy of the data directory files of its own, and switches off whatever would reach
     * the original's archive or its publishers.
     */
    void isolate(Path copy) throws IOException, InterruptedException {
        account.write(
                copy.resolve("pg_hba.conf"),
                account.read(Path.of(installation.configured("hba_file"))));
        account.write(
                copy.resolve("pg_ident.conf"),
                account.read(Path.of(installation.configured("ident_file"))));
        account.write(
                copy.resolve("postgresql.conf"),
                """
                include '%s'
                data_directory = '%2$s'
                hba_file = '%2$s/pg_hba.conf'
                ident_file = '%2$s/pg_ident.conf'
                external_pid_file = '%2$s/external.pid'
                """
                        .formatted(installation.configuration(), copy));
        Path parameters = copy.resolve("postgresql.auto.conf");
        account.write(
                parameters,
                account.read(parameters)
                        + """
                        archive_mode = 'off'
                        restore_command = ''
                        max_logical_replication_workers = '0'
                        """);
    }

    /** Sets parameters as ALTER SYSTEM does, without the server. */
    void set(Map<String, String> parameters) throws IOException, InterruptedException {
        replace(parameters.keySet(), parameters);
    }

    /** Sets and resets the parameters that the set's settings name. */
    void setAdministratorParameters() throws IOException, InterruptedException {
        Map<String, String> values = administratorParameters();
        Set<String> names = new HashSet<>(environment.settings().parameters().keySet());
        names.addAll(values.keySet());
        if (!names.contains("shared_buffers") && exceedsMemory(account.read(automatic))) {
            names.add("shared_buffers");
        }
        replace(names, values);
    }

    private Map<String, String> administratorParameters() {
        Map<String, String> values = new TreeMap<>(environment.settings().parameters());
        values.values().removeIf(String::isEmpty);
        values.putIfAbsent("wal_receiver_timeout", "10s");
        values.putIfAbsent("wal_sender_timeout", "10s");
        return values;
    }

    /**
     * Returns whether postgresql.auto.conf has buffers with which the server cannot run here. A
     * restore, or a clone at another site, brings the file of a machine that may be much larger.
     */
    private static boolean exceedsMemory(String parameters) {
        Matcher buffers =
                Pattern.compile("(?m)^shared_buffers = '(\\d{1,9})MB'$").matcher(parameters);
        long memoryMib =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                                .getTotalMemorySize()
                        >> 20;
        return buffers.find() && Long.parseLong(buffers.group(1)) > memoryMib * 3 / 4;
    }

    private void replace(Set<String> names, Map<String, String> parameters)
            throws IOException, InterruptedException {
        String known = account.read(automatic);
        StringBuilder text = new StringBuilder();
        known.lines()
                .filter(line -> !names.contains(name(line)))
                .forEach(line -> text.append(line).append('\n'));
        new TreeMap<>(parameters)
                .forEach((name, value) -> text.append("%s = '%s'\n".formatted(name, value)));
        if (!Set.copyOf(known.lines().toList())
                .equals(Set.copyOf(text.toString().lines().toList()))) {
            account.write(automatic, text.toString());
        }
    }
}
