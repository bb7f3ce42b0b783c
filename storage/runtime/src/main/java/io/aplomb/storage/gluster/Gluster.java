package io.aplomb.storage.gluster;

import io.aplomb.host.process.ProcessRunner;
import io.aplomb.storage.program.Program;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.Conflict;
import io.aplomb.storage.volume.Definition;
import io.aplomb.storage.volume.GlusterReply;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The {@code gluster} command on one server. Thread-safe; its calls block. */
public record Gluster(Shell shell) {
    /** The command on this machine. */
    public static final Gluster LOCAL = new Gluster(Gluster::runLocally);

    /** Gluster refuses a command while another holds its lock, and asks to try again. */
    private static final int MAX_ATTEMPTS = 20;

    private static final long RETRY_MS = 500;
    private static final Pattern BUSY = Pattern.compile("Another transaction|Locking failed");

    /** Runs {@code gluster} on some machine. */
    public interface Shell {
        /** Returns the standard output, or the standard error if there is none. */
        String run(List<String> arguments) throws IOException, InterruptedException;
    }

    private static String runLocally(List<String> arguments)
            throws IOException, InterruptedException {
        ProcessRunner.Result result =
                Program.GLUSTER.attempt(
                        Stream.concat(Stream.of("--mode=script"), arguments.stream()).toList());
        return result.output().isBlank() ? result.errors() : result.output();
    }

    /**
     * Runs a command that has XML output.
     *
     * @throws IOException with Gluster's message, if it fails
     */
    public GlusterReply run(String... arguments) throws IOException, InterruptedException {
        List<String> line = Stream.concat(Stream.of("--xml"), Stream.of(arguments)).toList();
        for (int attempt = 1; ; attempt++) {
            try {
                return GlusterReply.parse(shell.run(line));
            } catch (IOException failed) {
                if (attempt == MAX_ATTEMPTS
                        || !BUSY.matcher(String.valueOf(failed.getMessage())).find()) {
                    throw failed;
                }
                // Not a Poll: the attempts are counted, because each can take minutes.
                Thread.sleep(RETRY_MS);
            }
        }
    }

    /**
     * Runs {@code volume COMMAND NAME ARGUMENT...}, whose output says only whether it succeeded.
     */
    public void change(String command, String volume, List<String> arguments)
            throws IOException, InterruptedException {
        run(
                Stream.concat(Stream.of("volume", command, volume), arguments.stream())
                        .toArray(String[]::new));
    }

    /** Returns the definition of a volume that exists. */
    public Definition definition(String volume) throws IOException, InterruptedException {
        return Objects.requireNonNull(run("volume", "info", volume).volumes().get(volume));
    }

    /** Sets options of a volume. */
    public void set(String volume, Map<String, String> options)
            throws IOException, InterruptedException {
        for (Map.Entry<String, String> each : options.entrySet()) {
            change("set", volume, List.of(each.getKey(), each.getValue()));
        }
    }

    /** Has the self-heal daemons go through the pending heals now. */
    public void startHeal(String volume) throws IOException, InterruptedException {
        expect("has been successful", List.of("volume", "heal", volume));
    }

    /** Has the bricks record each name that another has missed, and not only its directory. */
    public void recordNames(String volume) throws IOException, InterruptedException {
        expect(
                "has been successful",
                List.of("volume", "heal", volume, "granular-entry-heal", "enable"));
    }

    /** Has a self-heal daemon examine every file, and not only those with a pending heal. */
    public void startFullHeal(String volume) throws IOException, InterruptedException {
        expect("has been successful", List.of("volume", "heal", volume, "full"));
    }

    /** Returns the pending heals of all bricks. It takes 10 s if a brick is down. */
    public List<GlusterReply.HealEntry> pendingHeals(String volume)
            throws IOException, InterruptedException {
        return run("volume", "heal", volume, "info").healEntries();
    }

    /** Returns the files in split brain, given the {@link #pendingHeals}. */
    public List<Conflict> conflicts(String volume, List<GlusterReply.HealEntry> pending)
            throws IOException, InterruptedException {
        return Conflict.find(
                pending, run("volume", "heal", volume, "info", "split-brain").healEntries());
    }

    /** Returns the text with which the installed programs state their version. */
    public String version() throws IOException, InterruptedException {
        String text = shell.run(List.of("--version"));
        if (!text.startsWith("glusterfs ")) {
            throw new IOException("gluster does not state its version: " + text.strip());
        }
        return text;
    }

    /** Overwrites the other copies of a file in split brain with that of one brick. */
    public void resolve(String volume, Conflict file, Brick source)
            throws IOException, InterruptedException {
        expect(
                "^(Healed|GFID split-brain resolved)",
                List.of(
                        "volume",
                        "heal",
                        volume,
                        "split-brain",
                        "source-brick",
                        source.name(),
                        file.argument()));
    }

    /**
     * Runs a command, and fails unless its output matches the pattern. The heal commands ignore
     * {@code --xml}.
     */
    private void expect(String success, List<String> arguments)
            throws IOException, InterruptedException {
        String output = shell.run(arguments).strip();
        if (!Pattern.compile(success).matcher(output).find()) {
            throw new IOException("gluster: " + output.replace('\n', ' '));
        }
    }
}
