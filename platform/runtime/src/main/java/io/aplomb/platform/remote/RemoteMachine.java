package io.aplomb.platform.remote;

import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.process.TestedVersions;
import io.aplomb.platform.compile.Requirement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a machine has, as a shell finds it. It need not have Aplomb. Immutable.
 *
 * @param facts the lines that the script has printed, among any of the account's profile
 * @param requirements those of the machine that a package can meet
 */
public record RemoteMachine(Ssh ssh, Set<String> facts, List<Requirement> requirements) {
    /**
     * The directory that exists while packages are installed, and after an interruption of that. It
     * has an empty file for each package.
     */
    static final String INSTALLING = "/var/lib/aplomb-installing";

    /** The directories in which Debian's packages create an empty database. */
    static final List<String> DATA_DIRECTORIES =
            List.of("/var/lib/postgresql/*/*", "/var/lib/mysql");

    static final String APLOMB = "aplomb";
    static final String APT = "apt-get";
    static final String SYSTEMD = "/run/systemd/system";

    private static final String SOCKET =
            new StateDirectory(StateDirectory.DEFAULT).socket().toString();
    private static final String MEMBERSHIP =
            new StateDirectory(StateDirectory.DEFAULT).membership().toString();
    private static final String NAME = "name ";

    /**
     * Prints the path of an Aplomb that does not start. That of a running daemon is not tried,
     * which saves the start of a JVM.
     */
    private static final String TRY_PROGRAM =
            "program=$(command -v aplomb || find /usr/local/bin/aplomb 2>/dev/null || true);"
                    + " [ -z \"$program\" ] || systemctl -q is-active aplomb 2>/dev/null"
                    + " || (ulimit -c 0; APLOMB_JAVA_OPTS=-XX:ErrorFile=/dev/null \"$program\" --version) >/dev/null 2>&1"
                    + " || echo \"broken $program\"";

    private static final String SCRIPT =
            "echo; echo \"name $(uname -n)\"; %s; %s; for sign; do"
                            .formatted(ProgramSystem.SCRIPT, TRY_PROGRAM)
                    + " if case $sign in /*) ls -d $sign;; package:*) "
                    + Requirement.PACKAGE_TEST
                    + ";; *) command -v \"$sign\";; esac >/dev/null 2>&1;"
                    + " then echo \"has $sign\"; fi; done;"
                    + " grep -s ID= /etc/os-release || true";

    /**
     * Examines a machine, without changing anything.
     *
     * @param all requirements of any machines
     * @throws IOException if it cannot be reached, or has another name than in the platform file
     */
    public static RemoteMachine examine(Ssh ssh, List<Requirement> all)
            throws IOException, InterruptedException {
        List<Requirement> own =
                all.stream()
                        .filter(each -> each.machine().equals(ssh.machine()))
                        .filter(each -> each.debianPackage().isPresent())
                        .toList();
        List<String> signs = new ArrayList<>(DATA_DIRECTORIES);
        signs.addAll(List.of(APLOMB, APT, SYSTEMD, SOCKET, MEMBERSHIP, INSTALLING));
        own.forEach(each -> signs.addAll(each.anyOf()));
        own.forEach(each -> signs.add(unfinishedSign(each)));
        String output = ssh.output(Ssh.script(SCRIPT, signs), Ssh.Input.NONE);
        RemoteMachine found = new RemoteMachine(ssh, Set.copyOf(output.lines().toList()), own);
        if (!found.value(NAME).equals(ssh.machine())) {
            throw new IOException(
                    "the machine at %s is named '%s'; write that in the file, or run there: hostnamectl set-hostname %s"
                            .formatted(ssh.destination(), found.value(NAME), ssh.machine()));
        }
        return found;
    }

    /** Returns its name. */
    public String name() {
        return ssh.machine();
    }

    /** Returns whether its daemon is running. */
    public boolean hasDaemon() {
        return has(APLOMB) && has(SOCKET) && brokenProgram().isEmpty();
    }

    /** Returns whether it belongs to a cluster. */
    public boolean isMember() {
        return has(MEMBERSHIP);
    }

    /** Returns its operating system, if Aplomb has not been tested on that. */
    public Optional<String> untestedSystem() {
        return TestedVersions.untestedSystem(String.join("\n", facts));
    }

    boolean has(String sign) {
        return facts.contains("has " + sign);
    }

    ProgramSystem system() {
        return ProgramSystem.of(facts);
    }

    /** Returns the path of its Aplomb, if that does not start. */
    Optional<String> brokenProgram() {
        return Optional.of(value("broken ")).filter(path -> !path.isEmpty());
    }

    private static String unfinishedSign(Requirement requirement) {
        return INSTALLING + "/" + requirement.debianPackage().orElseThrow();
    }

    /**
     * Returns the packages that it needs and lacks. After an interruption, a program can be there
     * without its package, because it comes from one of that package's dependencies.
     */
    List<String> missingPackages() {
        return requirements.stream()
                .filter(
                        each ->
                                has(unfinishedSign(each))
                                        || each.anyOf().stream().noneMatch(this::has))
                .flatMap(each -> each.debianPackage().stream())
                .distinct()
                .toList();
    }

    private String value(String key) {
        return value(facts, key);
    }

    /** Returns the rest of a line that begins with a key, or an empty text. */
    static String value(Collection<String> lines, String key) {
        return lines.stream()
                .filter(line -> line.startsWith(key))
                .map(line -> line.substring(key.length()))
                .findFirst()
                .orElse("");
    }
}
