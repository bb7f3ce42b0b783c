package io.aplomb.platform.remote;

import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.process.TestedVersions;
import io.aplomb.platform.compile.Language;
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
 * @param requirements those of the machine
 */
public record RemoteMachine(Ssh ssh, Set<String> facts, List<Requirement> requirements) {
    /**
     * The directory that exists while packages are installed, and after an interruption of that. It
     * has an empty file for each package.
     */
    static final String INSTALLING = "/var/lib/aplomb-installing";

    /** The directories in which Debian's packages create an empty database. */
    static final List<String> DATA_DIRECTORIES =
            List.of("/var/lib/postgresql/*/*", "/var/lib/mysql", "/var/lib/mariadb");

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

    private static final String VERSION = "version ";

    /** A program counts only where an application would find it. Aplomb itself can be elsewhere. */
    private static final String SIGN_TEST =
            "case $sign in /*) ls -d $sign;; package:*) %s;; user:*) id -- \"${sign#*:}\";;"
                            .formatted(Requirement.PACKAGE_TEST)
                    + " *'%s'*) (PATH=%s; %s);;"
                            .formatted(Language.AT_LEAST, SystemPrograms.SEARCH_PATH, Language.TEST)
                    + " aplomb | apt-get) command -v $sign;; *) (PATH=%s; command -v \"$sign\");; esac"
                            .formatted(SystemPrograms.SEARCH_PATH);

    /** An argument is a sign, or {@link #VERSION} and the sign of a program. */
    private static final String SCRIPT =
            "echo; echo \"name $(uname -n)\"; %s; %s; for sign; do"
                            .formatted(ProgramSystem.SCRIPT, TRY_PROGRAM)
                    + " case $sign in 'version '*) for program in ${sign#* }; do"
                    + " case $program in restic) restic version;; *) \"$program\" --version;; esac"
                    + " 2>/dev/null | sed -n \"1s|^|$sign |p\"; done; continue;; esac;"
                    + " if "
                    + SIGN_TEST
                    + " >/dev/null 2>&1; then echo \"has $sign\"; fi; done;"
                    + " ss -Hltnp 2>/dev/null || true; grep -s ID= /etc/os-release || true";

    /**
     * Examines a machine, without changing anything.
     *
     * @param all requirements of any machines
     * @throws IOException if it cannot be reached, or has another name than in the platform file
     */
    public static RemoteMachine examine(Ssh ssh, List<Requirement> all)
            throws IOException, InterruptedException {
        return examine(ssh, all, true);
    }

    /**
     * Like {@link #examine(Ssh, List)}, but can leave out the {@link #versions}, for which each
     * program is started.
     */
    static RemoteMachine examine(Ssh ssh, List<Requirement> all, boolean versions)
            throws IOException, InterruptedException {
        List<Requirement> own =
                all.stream().filter(each -> each.machine().equals(ssh.machine())).toList();
        List<String> signs = new ArrayList<>(DATA_DIRECTORIES);
        signs.addAll(
                List.of(
                        APLOMB,
                        APT,
                        SYSTEMD,
                        SOCKET,
                        MEMBERSHIP,
                        INSTALLING,
                        Installation.UNSTARTED));
        for (Requirement each : own) {
            signs.addAll(each.anyOf());
            unfinishedSign(each).ifPresent(signs::add);
            if (versions && PackageVersions.of(each).isPresent()) {
                each.anyOf().forEach(program -> signs.add(VERSION + program));
            }
        }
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

    /** Returns whether its daemon is down because of its program, and not on purpose. */
    boolean awaitsStart() {
        return brokenProgram().isPresent() || has(Installation.UNSTARTED);
    }

    /** Returns the path of its Aplomb, if that does not start. */
    Optional<String> brokenProgram() {
        return Optional.of(value("broken ")).filter(path -> !path.isEmpty());
    }

    private static Optional<String> unfinishedSign(Requirement requirement) {
        return requirement.debianPackage().map(name -> INSTALLING + "/" + name);
    }

    /**
     * Returns the requirements that it does not meet. After an interruption, a program can be there
     * without its package, because it comes from one of that package's dependencies.
     */
    List<Requirement> lacking() {
        return requirements.stream()
                .filter(each ->
                        unfinishedSign(each).filter(this::has).isPresent()
                                || each.anyOf().stream().noneMatch(this::has))
                .toList();
    }

    /** Returns the packages that it needs and lacks. */
    List<String> missingPackages() {
        return lacking().stream()
                .flatMap(each -> each.debianPackage().stream())
                .distinct()
                .toList();
    }

    /** Returns the lines in which the installed programs of a requirement name their versions. */
    List<String> versions(Requirement requirement) {
        return requirement.anyOf().stream()
                .map(program -> VERSION + program + " ")
                .flatMap(key ->
                        facts.stream()
                                .filter(line -> line.startsWith(key))
                                .map(line -> line.substring(key.length())))
                .sorted()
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
