package io.aplomb.doctor.gather;

import io.aplomb.doctor.facts.ProcessInfo;
import io.aplomb.doctor.facts.ProcessInfo.Part;
import io.aplomb.host.control.ProcessRegistry;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.Processes;
import io.aplomb.linux.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lists the running processes of Aplomb and of competing products.
 *
 * <p>Any user can choose the name and the command line of a process. They are therefore used only
 * if the process belongs to this user; other users' Aplomb processes must be in the {@link
 * ProcessRegistry}.
 */
final class ProgramTable {
    private static final Path PROC = Path.of("/proc");
    private static final Set<String> FOREIGN =
            Set.of("haproxy", "keepalived", "corosync", "pacemakerd", "heartbeat");

    /** The launcher passes this property to the JVM, which identifies Aplomb's processes. */
    private static final String LAUNCHER_PROPERTY = "-Daplomb.program=";

    private static final Pattern SERVICE =
            Pattern.compile("(?m)/system\\.slice/(?:[^/\\n]+/)*([\\w@:.-]+\\.service)$");

    private static final String UNLIMITED = "unlimited";
    private static final long KIB = 1024;
    private static final int ROOT = 0;

    private ProgramTable() {}

    static List<ProcessInfo> read() throws IOException {
        List<ProcessRegistry.Entry> registered = ProcessRegistry.entries(System.getenv());
        List<ProcessInfo> programs = new ArrayList<>();
        for (int pid : ProcessTable.pids()) {
            ProcessTable.find(pid)
                    .flatMap(process -> local(process, registered))
                    .ifPresent(programs::add);
        }
        return programs;
    }

    /**
     * Returns the process if it is relevant and runs on this machine.
     *
     * <p>Locality is checked last, so that a process that exits during the examination, and whose
     * files can no longer be resolved, is omitted.
     */
    static Optional<ProcessInfo> local(
            RunningProcess process, List<ProcessRegistry.Entry> registered) {
        return registered.stream()
                .filter(entry -> entry.pid() == process.pid() && entry.isRunningHere())
                .findFirst()
                .map(entry -> program(process, part(entry.component()), entry.names()))
                .or(() -> program(process))
                .filter(each -> isLocal(each.pid()));
    }

    /**
     * Returns whether a process shares this network namespace; others belong to a container or lab.
     * Compares the inode of {@code net/dev}, which every user can read, whereas only root can read
     * other users' {@code ns/net}.
     */
    private static boolean isLocal(int pid) {
        try {
            return network(Integer.toString(pid)).equals(network("self"));
        } catch (IOException ended) {
            return false;
        }
    }

    private static Object network(String process) throws IOException {
        return Files.getAttribute(PROC.resolve(process).resolve("net/dev"), "unix:ino");
    }

    private static Optional<ProcessInfo> program(RunningProcess process) {
        List<String> arguments = process.commandLine();
        int jar = arguments.indexOf("-jar");
        boolean own =
                arguments.stream().anyMatch(argument -> argument.startsWith(LAUNCHER_PROPERTY));
        if (own && jar > 0 && jar + 2 < arguments.size() && isOwnJvm(process.pid())) {
            List<String> rest = arguments.subList(jar + 2, arguments.size());
            Part part = part(rest.getFirst());
            return Optional.of(program(process, part, files(process.pid(), part, rest)));
        }
        // The data plane of a master may be named haproxy.
        return !own && FOREIGN.contains(process.name()) && hasTrustedName(process)
                ? Optional.of(program(process, Part.FOREIGN, List.of()))
                : Optional.empty();
    }

    private static Part part(String command) {
        return switch (command) {
            case "proxy" -> Part.PROXY;
            case "vrrp" -> Part.VRRP;
            case "daemon" -> Part.DAEMON;
            default -> Part.OTHER;
        };
    }

    /** The executable counts too: any user can choose the arguments of a set-user-ID program. */
    private static boolean isOwnJvm(int pid) {
        return runsAs(pid, Processes.getuid())
                && executable(pid).filter("java"::equals).isPresent();
    }

    /**
     * A product that has dropped privileges is recognized by its executable, which root installed.
     */
    private static boolean hasTrustedName(RunningProcess process) {
        int pid = process.pid();
        try {
            return runsAs(pid, ROOT)
                    || runsAs(pid, Processes.getuid())
                    || (executable(pid).filter(process.name()::equals).isPresent()
                            && Files.getAttribute(PROC.resolve(pid + "/exe"), "unix:uid")
                                    .equals(ROOT));
        } catch (IOException ended) {
            return false;
        }
    }

    /** Returns whether the real, effective, saved and file system UIDs all equal the given one. */
    private static boolean runsAs(int pid, int uid) {
        return text(pid, "status").lines().anyMatch(("Uid:" + ("\t" + uid).repeat(4))::equals);
    }

    private static Optional<String> executable(int pid) {
        try {
            Path file = Files.readSymbolicLink(PROC.resolve(pid + "/exe"));
            return Optional.of(String.valueOf(file.getFileName()).replace(" (deleted)", ""));
        } catch (IOException inaccessible) {
            return Optional.empty();
        }
    }

    private static ProcessInfo program(RunningProcess process, Part part, List<String> files) {
        int pid = process.pid();
        String limits = text(pid, "limits");
        return new ProcessInfo(
                pid,
                process.name(),
                part,
                files,
                limit(limits, "Max open files"),
                limit(limits, "Max processes"),
                swapped(text(pid, "status")),
                unit(text(pid, "cgroup")));
    }

    /**
     * Returns the files given with {@code -f}, resolved against the process's working directory.
     */
    private static List<String> files(int pid, Part part, List<String> arguments) {
        Path directory = directory(pid);
        List<String> files = new ArrayList<>();
        for (int i = 1; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            if ((argument.equals("-f") || argument.equals("--use-file"))
                    && i + 1 < arguments.size()) {
                files.add(directory.resolve(arguments.get(++i)).toString());
            } else if (part == Part.VRRP && argument.startsWith("--use-file=")) {
                files.add(
                        directory
                                .resolve(argument.substring(argument.indexOf('=') + 1))
                                .toString());
            } else if (part == Part.VRRP && argument.startsWith("-f")) {
                files.add(directory.resolve(argument.substring(2)).toString());
            } else if (part == Part.PROXY && argument.equals("--")) {
                arguments
                        .subList(i + 1, arguments.size())
                        .forEach(file -> files.add(directory.resolve(file).toString()));
                break;
            }
        }
        return part == Part.VRRP && files.isEmpty()
                ? List.of(ConfigurationReader.KEEPALIVED.toString())
                : files;
    }

    private static Path directory(int pid) {
        try {
            return Files.readSymbolicLink(PROC.resolve(pid + "/cwd"));
        } catch (IOException inaccessible) {
            return Path.of("/");
        }
    }

    private static String text(int pid, String file) {
        try {
            return Files.readString(PROC.resolve(Integer.toString(pid)).resolve(file));
        } catch (IOException inaccessible) {
            return "";
        }
    }

    /** Returns a soft limit from {@code /proc/PID/limits}. */
    static long limit(String limits, String name) {
        return limits.lines()
                .filter(line -> line.startsWith(name))
                .map(line -> line.substring(name.length()).strip().split("\\s+")[0])
                .filter(value -> !value.equals(UNLIMITED) && value.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    static long swapped(String status) {
        return status.lines()
                .filter(line -> line.startsWith("VmSwap:"))
                .map(line -> line.replaceAll("\\D", ""))
                .filter(value -> !value.isEmpty())
                .mapToLong(value -> Long.parseLong(value) * KIB)
                .findFirst()
                .orElse(0);
    }

    /** Returns the systemd service named in a process's control groups. */
    static String unit(String groups) {
        Matcher service = SERVICE.matcher(groups);
        return service.find() ? service.group(1) : "";
    }
}
