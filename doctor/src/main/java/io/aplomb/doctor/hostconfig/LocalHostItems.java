package io.aplomb.doctor.hostconfig;

import io.aplomb.doctor.facts.Firewall;
import io.aplomb.doctor.facts.Firewall.Chain;
import io.aplomb.doctor.facts.Firewall.Rule;
import io.aplomb.doctor.gather.RunningFirewall;
import io.aplomb.doctor.gather.SysctlReader;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.AtomicFile.Mode;
import io.aplomb.host.file.AtomicFile.Option;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.linux.UserDatabase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The operating system items of this machine. */
final class LocalHostItems implements HostItems {
    private static final int TIMEOUT_S = 30;
    private static final int OUTPUT_BYTES = 1 << 20;
    private static final Path SYSTEMD = Path.of("/run/systemd/system");
    private static final String UNITS = "/etc/systemd/system/";

    private static final Pattern OPEN_FILES = Pattern.compile("(?m)^Max open files\\s+(\\w+)");

    private final Path root;

    /**
     * @param root normally {@code /}; another directory works only for files and sysctls
     */
    LocalHostItems(Path root) {
        this.root = root;
    }

    @Override
    public @Nullable String read(HostItem item) throws IOException {
        return switch (item.kind()) {
            case FILE -> content(path(item.name()));
            case SETTING -> {
                Path file = setting(item.name());
                yield Files.exists(file) ? SysctlReader.read(file) + "\n" : null;
            }
            case OPEN_FILES -> openFiles(item.name());
            case OPENINGS -> openings();
            case ACCOUNT -> UserDatabase.user(item.name()).isPresent() ? item.name() + "\n" : null;
        };
    }

    @Override
    public void write(HostItem item, @Nullable String text) throws IOException {
        switch (item.kind()) {
            case FILE -> {
                file(path(item.name()), text);
                if (item.name().startsWith(UNITS) && Files.isDirectory(SYSTEMD)) {
                    run("", "systemctl", "daemon-reload");
                }
            }
            case SETTING -> {
                if (text != null) {
                    setting(item.name(), text);
                }
            }
            case OPENINGS -> openings(text == null ? "" : text);
            case OPEN_FILES -> {
                if (text != null && read(item) != null) {
                    String limit = text.strip();
                    run(
                            "",
                            "prlimit",
                            "--pid",
                            item.name(),
                            "--nofile=%s:%s".formatted(limit, limit));
                }
            }
            case ACCOUNT -> account(item.name(), text != null);
        }
    }

    private Path path(String absolute) {
        return root.resolve(absolute.substring(1));
    }

    private Path setting(String name) {
        return path("/proc/sys/" + name.replace('.', '/'));
    }

    private static @Nullable String content(Path file) throws IOException {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException absent) {
            return null;
        }
    }

    private void setting(String name, String value) throws IOException {
        Path file = setting(name);
        if (!Files.exists(file)) {
            throw new IOException("this kernel has no setting " + name);
        }
        try {
            Files.writeString(file, value, StandardOpenOption.WRITE);
        } catch (IOException refused) {
            throw new IOException(
                    "the kernel refuses %s = %s: %s"
                            .formatted(name, value.strip(), refused.getMessage()),
                    refused);
        }
    }

    /** Replaces a file atomically and durably, keeping its mode and owner. */
    private static void file(Path file, @Nullable String text) throws IOException {
        if (text == null) {
            Files.deleteIfExists(file);
            return;
        }
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null) {
            throw new IOException(file + " names no file");
        }
        Files.createDirectories(directory);
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        try {
            AtomicFile.write(
                    file,
                    bytes,
                    Mode.READABLE,
                    Option.FOLLOW_LINK,
                    Option.KEEP_MODE,
                    Option.KEEP_OWNER);
        } catch (FileSystemException refused) {
            if (refused.getOtherFile() == null) {
                throw refused;
            }
            // The rename failed. In containers, /etc/hosts is a mount point and cannot be replaced.
            Files.write(
                    file,
                    bytes,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.SYNC);
        }
    }

    private @Nullable String openFiles(String pid) throws IOException {
        String limits = content(path("/proc/" + pid + "/limits"));
        if (limits == null) {
            return null;
        }
        Matcher limit = OPEN_FILES.matcher(limits);
        return limit.find() ? limit.group(1) + "\n" : null;
    }

    private static @Nullable String openings() throws IOException {
        Set<String> lines = new TreeSet<>();
        Firewall firewall = RunningFirewall.read();
        for (Chain chain : firewall.chains()) {
            for (Rule rule : chain.rules()) {
                if (rule.comment().startsWith(DesiredHostState.RULE_COMMENT_PREFIX)) {
                    lines.add(line(chain, rule));
                }
            }
        }
        return lines.isEmpty() ? null : String.join("\n", lines) + "\n";
    }

    private static String line(Chain chain, Rule rule) {
        String port = rule.comment().substring(DesiredHostState.RULE_COMMENT_PREFIX.length());
        return new AcceptRule(chain.table() + " " + chain.name(), port).text();
    }

    /** Updates Aplomb's firewall rules in one nftables transaction. */
    private static void openings(String wanted) throws IOException {
        Set<String> missing = new TreeSet<>(wanted.lines().toList());
        StringBuilder commands = new StringBuilder();
        for (Chain chain : RunningFirewall.read().chains()) {
            for (Rule rule : chain.rules()) {
                boolean own = rule.comment().startsWith(DesiredHostState.RULE_COMMENT_PREFIX);
                if (own && !missing.remove(line(chain, rule))) {
                    commands.append(
                            "delete rule %s %s handle %d%n"
                                    .formatted(chain.table(), chain.name(), rule.handle()));
                }
            }
        }
        missing.forEach(line -> commands.append(AcceptRule.read(line).command()).append('\n'));
        if (!commands.isEmpty()) {
            run(commands.toString(), "nft", "-f", "-");
        }
    }

    private static void account(String name, boolean wanted) throws IOException {
        if (UserDatabase.user(name).isPresent() == wanted) {
            return;
        }
        if (wanted) {
            run(
                    "",
                    "useradd",
                    "--system",
                    "--user-group",
                    "--no-create-home",
                    "--home-dir",
                    "/nonexistent",
                    "--shell",
                    "/usr/sbin/nologin",
                    name);
        } else {
            run("", "userdel", name);
        }
    }

    private static void run(String input, String... command) throws IOException {
        try {
            ProcessRunner.Result result =
                    new ProcessRunner(List.of(command))
                            .input(input)
                            .captureMerged(OUTPUT_BYTES)
                            .run(TIMEOUT_S, TimeUnit.SECONDS);
            if (result.status() != 0) {
                String why = result.timedOut() ? "hangs" : result.output().strip();
                throw new IOException(String.join(" ", command) + ": " + why);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", stopped);
        }
    }
}
