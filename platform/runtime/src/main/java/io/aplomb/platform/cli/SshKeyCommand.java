package io.aplomb.platform.cli;

import io.aplomb.base.TextTable;
import io.aplomb.base.command.Arguments;
import io.aplomb.console.access.Credential;
import io.aplomb.console.access.Role;
import io.aplomb.console.audit.AuditEntry;
import io.aplomb.console.audit.AuditLog;
import io.aplomb.daemon.access.MachineAccess;
import io.aplomb.host.time.SystemClock;
import io.aplomb.platform.apply.LocalSession;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The command {@code aplomb ssh-key}, which manages the restricted keys of colleagues. */
record SshKeyCommand(
        Map<String, String> environment, InputStream in, PrintStream out, PrintStream err) {
    static final String NAME = "ssh-key";

    /** Runs a subcommand, and returns its exit code. */
    int run(Arguments command) throws IOException, InterruptedException {
        String name = command.operand(0, "");
        if (command.name().equals("serve")) {
            return new KeyLogin(environment, System.getProperty("aplomb.program", "aplomb"), err)
                    .run(name);
        }
        MachineAccess access =
                new MachineAccess(environment, warning -> err.println("Warning: " + warning));
        if (!access.isMember()) {
            throw new IOException(
                    "this machine belongs to no platform\n  run this as root on one of its machines, or in the directory of platform.yaml");
        }
        switch (command.name()) {
            case "add" -> add(access, name, command);
            case "remove" -> remove(access, name);
            default -> list(access);
        }
        return 0;
    }

    private void add(MachineAccess access, String name, Arguments command) throws IOException {
        if (!Credential.isValidName(name)) {
            throw new IOException(
                    "'%s' is not a valid name: use %s".formatted(name, Credential.NAME_RULE));
        }
        String label = command.value("--role", Role.VIEWER.label());
        Role role =
                Role.of(label)
                        .filter(each -> each != Role.ADMIN)
                        .orElseThrow(() ->
                                new IOException(
                                        "'%s' is not a role of a key; use viewer or operator"
                                                .formatted(label)));
        PublicKey key = read(command.operand(1, ""));
        AuditEntry entry =
                begin(
                        access,
                        "add %s %s --role %s".formatted(name, key.fingerprint(), role.label()));
        boolean added = false;
        try {
            // A repetition finds the key in place.
            added =
                    access.add(Credential.ofKey(name, role, SystemClock.nowMs(), key.text()))
                            || keys(access)
                                    .anyMatch(each ->
                                            each.name().equals(name)
                                                    && each.role() == role
                                                    && key.text().equals(each.sshKey()));
        } finally {
            access.audit().end(entry, added ? "done" : "not done");
        }
        if (!added) {
            throw new IOException(
                    "another key or a token has the name '%s'; remove that first, or choose another name"
                            .formatted(name));
        }
        out.printf("%s has the role %s, with the key %s.%n", name, role.label(), key.fingerprint());
    }

    private PublicKey read(String file) throws IOException {
        boolean piped = file.equals("-");
        if (!piped && !(Files.isReadable(Path.of(file)) && !Files.isDirectory(Path.of(file)))) {
            throw new IOException("cannot read the file " + file);
        }
        try (InputStream key = piped ? in : Files.newInputStream(Path.of(file))) {
            return PublicKey.parse(
                    piped ? "standard input" : file,
                    new String(key.readNBytes(PublicKey.MAX_BYTES), StandardCharsets.UTF_8));
        }
    }

    private void remove(MachineAccess access, String name) throws IOException {
        AuditEntry entry = begin(access, "remove " + name);
        boolean isToken =
                access.tokens().tokens().stream().anyMatch(each -> each.name().equals(name));
        boolean removed = !isToken && access.remove(name);
        access.audit().end(entry, removed ? "done" : "not done");
        if (!removed) {
            throw new IOException("there is no key '%s'; see: aplomb ssh-key list".formatted(name));
        }
        out.printf("The key of %s has been removed.%n", name);
    }

    private void list(MachineAccess access) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("NAME", "ROLE", "SINCE", "FINGERPRINT"));
        for (Credential each : keys(access).toList()) {
            rows.add(
                    List.of(
                            each.name(),
                            each.role().label(),
                            Instant.ofEpochMilli(each.madeMs())
                                    .truncatedTo(ChronoUnit.SECONDS)
                                    .toString(),
                            new PublicKey(Objects.requireNonNull(each.sshKey())).fingerprint()));
        }
        out.print(TextTable.of(rows));
    }

    private static Stream<Credential> keys(MachineAccess access) throws IOException {
        return access.tokens().all().stream().filter(Credential::isKey);
    }

    private AuditEntry begin(MachineAccess access, String what) throws IOException {
        AuditLog.Author author =
                new AuditLog.Author(LocalSession.of(environment, _ -> {}).author(), "", "terminal");
        return access.audit().begin(author, SystemClock.nowMs(), NAME + " " + what);
    }
}
