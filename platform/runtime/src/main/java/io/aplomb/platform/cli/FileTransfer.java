package io.aplomb.platform.cli;

import io.aplomb.base.command.Arguments;
import io.aplomb.daemon.report.ReportCommand;
import io.aplomb.databases.client.ImportSource;
import io.aplomb.databases.client.TransferMeter;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.platform.apply.LocalSession;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.remote.Ssh;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A command line for {@code ssh}, with the files of this computer that it names. The command gets
 * copies in a private directory of the node, and what it writes there is fetched. Immutable.
 *
 * @param bundle the platform file, for a command that reads it
 */
record FileTransfer(
        Invocation invocation, List<LocalFile> files, Optional<Source> bundle, PrintStream err) {
    /** Prints a private directory. It also removes those that lost connections have left. */
    private static final String CREATE_DIRECTORY =
            "find /var/tmp -maxdepth 1 -name \"aplomb-bundle.*\" -user root -mtime +1 -exec rm -rf {} + || true;"
                    + " echo; mktemp -d /var/tmp/aplomb-bundle.XXXXXXXX";

    /** The account's profile may print text before the contents. */
    private static final String FETCH = "echo; echo; [ ! -e \"$1\" ] || base64 -w 0 \"$1\"";

    /**
     * Stores the input in a file if some KiB are free, and leaves nothing of it after a failure.
     */
    private static final String RECEIVE =
            "[ \"$(df -k --output=avail /var/tmp | tail -n 1)\" -ge \"$1\" ] || { echo \"/var/tmp needs $(($1 / 1024)) MiB of free space\" >&2; exit 1; };"
                    + " cat >\"$2\" || { rm -f \"$2\"; exit 1; }";

    /**
     * The size from which a file is sent only if it leaves a reserve, since a database may share
     * the disk.
     */
    private static final long LARGE_BYTES = 16 << 20;

    private static final long RESERVE_BYTES = 1L << 30;

    private static final String BUNDLE = "/bundle";

    private enum Use {
        READ,
        WRITTEN,
        /** Written, readable only by its owner, and never in the place of another file. */
        CREATED
    }

    /**
     * A word that names a file.
     *
     * @param prefix the text before the name, as in {@code --json=NAME}
     */
    private record LocalFile(int index, String prefix, Path path, Use use) {
        String copyIn(String directory) {
            return "%s/%d-%s".formatted(directory, index, path.getFileName());
        }
    }

    /**
     * Finds the files of a command line.
     *
     * @throws IOException if one of them cannot be read, or cannot be written
     */
    static FileTransfer of(Invocation typed, PrintStream err) throws IOException {
        boolean needsName =
                typed.command().equals(ReportCommand.NAME) && typed.operands().isEmpty();
        Invocation line = needsName ? typed.with(ReportCommand.defaultFile()) : typed;
        List<LocalFile> files = new ArrayList<>();
        switch (line.command()) {
            case "drill" -> {
                files.addAll(option(line, PlatformSpec.JSON, Use.WRITTEN));
                files.addAll(option(line, PlatformSpec.HTML, Use.WRITTEN));
            }
            case "apply" -> files.addAll(option(line, PlatformSpec.DATA, Use.READ));
            case "rebuild" -> files.addAll(option(line, PlatformSpec.KEY, Use.READ));
            case "app" -> files.addAll(option(line, AppSpec.PAGE, Use.READ));
            case "db" -> {
                Optional<Arguments> command = DataCommands.parse(line, DataCommands.IMPORT);
                if (command.isPresent()
                        && ImportSource.of(command.get().operands().getLast())
                                instanceof ImportSource.DumpPath) {
                    files.addAll(operand(line, line.operands().size() - 1, Use.READ));
                }
            }
            case SshKeyCommand.NAME -> files.addAll(operand(line, 2, Use.READ));
            case "backup" -> {
                files.addAll(option(line, "--known-hosts", Use.READ));
                if (line.arguments().indexOf("import-key") == 0) {
                    files.addAll(operand(line, 1, Use.READ));
                }
            }
            case ReportCommand.NAME -> files.addAll(operand(line, 0, Use.CREATED));
            default -> {}
        }
        files.removeIf(each -> each.use() == Use.READ && each.path().toString().equals("-"));
        for (LocalFile each : files) {
            check(each.path(), each.use());
        }
        return new FileTransfer(line, List.copyOf(files), Optional.empty(), err);
    }

    private static List<LocalFile> option(Invocation line, String option, Use use) {
        List<LocalFile> files = new ArrayList<>();
        for (int i = 1; i <= line.arguments().size(); i++) {
            String word = line.tokens().get(i);
            if (word.startsWith(option + "=")) {
                Path path = Path.of(word.substring(option.length() + 1));
                files.add(new LocalFile(i, option + "=", path, use));
            } else if (line.tokens().get(i - 1).equals(option)) {
                files.add(new LocalFile(i, "", Path.of(word), use));
            }
        }
        return files;
    }

    private static List<LocalFile> operand(Invocation line, int position, Use use) {
        return line.operands().stream()
                .skip(position)
                .limit(1)
                .map(index -> new LocalFile(index, "", Path.of(line.tokens().get(index)), use))
                .toList();
    }

    /** Fails unless a file can be created, and does not exist. */
    static void checkNew(Path path) throws IOException {
        check(path, Use.CREATED);
    }

    /** Fails unless a file can be written. */
    static void checkWritable(Path path) throws IOException {
        check(path, Use.WRITTEN);
    }

    private static void check(Path path, Use use) throws IOException {
        if (Files.isDirectory(path)) {
            throw new IOException("'%s' is a directory; name a file".formatted(path));
        } else if (use == Use.READ && !Files.isReadable(path)) {
            throw new IOException("cannot read %s on this computer".formatted(path));
        } else if (use == Use.CREATED && Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("%s exists; remove it or name another file".formatted(path));
        } else if (!Files.exists(path)
                && !Files.isWritable(Objects.requireNonNull(path.toAbsolutePath().getParent()))) {
            throw new IOException("cannot create %s; name another directory".formatted(path));
        }
    }

    FileTransfer withBundle(Source source) {
        return new FileTransfer(invocation, files, Optional.of(source), err);
    }

    /** Returns this command line with another option. */
    FileTransfer with(String option) {
        return new FileTransfer(invocation.with(option), files, bundle, err);
    }

    /** Runs the command on a machine, and returns its exit code. */
    int run(Ssh ssh) throws IOException, InterruptedException {
        if (ssh.restricted()) {
            // The machine refuses every command that names a file.
            return ssh.attach(
                    Stream.concat(Stream.of("aplomb"), invocation.tokens().stream()).toList());
        } else if (files.isEmpty() && bundle.isEmpty()) {
            return ssh.attach(aplomb(ssh, invocation.tokens()));
        }
        String directory = lastLine(ssh, CREATE_DIRECTORY, List.of());
        if (!directory.matches("/var/tmp/aplomb-bundle\\.\\w+")) {
            throw new IOException(
                    "the shell of %s prints text after a command".formatted(ssh.machine()));
        }
        BundleTransfer transfer =
                new BundleTransfer(ssh, BundleTransfer.CACHE, text -> err.println("  " + text));
        boolean large = false;
        if (bundle.isPresent()) {
            err.printf("Sending the files to %s.%n", ssh.machine());
            large = transfer.send(bundle.get().bundle(), directory + BUNDLE);
        }
        int code = ssh.attach(aplomb(ssh, send(ssh, directory)));
        List<LocalFile> results = files.stream().filter(each -> each.use() != Use.READ).toList();
        if (code == Ssh.LOST && results.isEmpty()) {
            return code; // the command may still need its files
        }
        try {
            for (LocalFile each : results) {
                fetch(ssh, directory, each);
            }
            if (large) {
                transfer.keep(directory + BUNDLE);
            }
            ssh.output(List.of("rm", "-rf", directory), Ssh.Input.NONE);
        } catch (IOException failed) {
            err.println((results.isEmpty() ? "Warning: " : "Error: ") + failed.getMessage());
            return results.isEmpty() ? code : Math.max(code, 1);
        }
        return code;
    }

    private List<String> aplomb(Ssh ssh, List<String> tokens)
            throws IOException, InterruptedException {
        String author =
                LocalSession.of(ssh.environment(), _ -> {}).author()
                        + bundle.map(source -> ":" + source.file().normalize()).orElse("");
        List<String> command = new ArrayList<>(List.of("env", LocalSession.AUTHOR + "=" + author));
        if (bundle.isPresent() && invocation.command().equals("apply")) {
            command.add(
                    Commits.VARIABLE + "=" + Commits.encode(Commits.of(bundle.get(), Map.of())));
        }
        command.add("aplomb");
        command.addAll(tokens);
        return command;
    }

    /**
     * Sends the other files that the command reads, and returns the arguments that name the copies.
     */
    private List<String> send(Ssh ssh, String directory) throws IOException, InterruptedException {
        Invocation line =
                bundle.isPresent()
                        ? invocation.with(PlatformSpec.BUNDLE + "=" + directory + BUNDLE)
                        : invocation;
        List<String> tokens = new ArrayList<>(line.tokens());
        for (LocalFile each : files) {
            tokens.set(each.index(), each.prefix() + each.copyIn(directory));
            if (each.use() == Use.READ) {
                send(ssh, each.path(), each.copyIn(directory));
            }
        }
        return tokens;
    }

    private void send(Ssh ssh, Path file, String copy) throws IOException, InterruptedException {
        long sizeBytes = Files.size(file);
        String neededKib =
                Long.toString(sizeBytes < LARGE_BYTES ? 0 : (sizeBytes + RESERVE_BYTES) >> 10);
        try (InputStream contents = Files.newInputStream(file);
                TransferMeter meter =
                        new TransferMeter(
                                sizeBytes, text -> err.printf("  Sending %s: %s%n", file, text))) {
            ssh.output(
                    Ssh.script(RECEIVE, List.of(neededKib, copy)),
                    out -> contents.transferTo(meter.counting(out)));
        }
    }

    /** A command that could not begin has written nothing. */
    private void fetch(Ssh ssh, String directory, LocalFile file)
            throws IOException, InterruptedException {
        byte[] contents;
        try {
            contents =
                    Base64.getDecoder()
                            .decode(lastLine(ssh, FETCH, List.of(file.copyIn(directory))));
        } catch (IllegalArgumentException damaged) {
            throw new IOException("cannot fetch " + file.copyIn(directory), damaged);
        }
        if (contents.length == 0) {
            return;
        } else if (file.use() == Use.CREATED) {
            AtomicFile.writeSecret(file.path().toAbsolutePath(), contents);
        } else {
            Files.write(file.path(), contents);
        }
        err.printf("Moved %s from %s to this computer.%n", file.path(), ssh.machine());
    }

    static String lastLine(Ssh ssh, String script, List<String> arguments)
            throws IOException, InterruptedException {
        return ssh.output(Ssh.script(script, arguments), Ssh.Input.NONE)
                .lines()
                .reduce("", (_, last) -> last);
    }
}
