package io.aplomb.host.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The name by which others find this process: {@code ps}, {@code pidof}, {@code killall -0 haproxy}
 * of a {@code vrrp_script}, {@code vrrp_track_process}. Without this it would be that of every Java
 * program.
 */
public final class ProcessName {

    private static final Logger LOG = LoggerFactory.getLogger(ProcessName.class);

    /** Of the whole process, whichever thread writes (proc_pid_comm(5)). */
    private static final Path COMMAND = Path.of("/proc/self/comm");

    /** Where {@code arg_start} stands among the fields behind the name (proc_pid_stat(5)). */
    private static final int ARGUMENTS_FIELD = 45;

    /** Set by the launcher. */
    private static final String CALLED = "aplomb.name";

    private ProcessName() {}

    /**
     * Takes the name under which the program was called, if the launcher told; 15 octets count. Who
     * is looked for by it, as a proxy, does this when it serves: others count on it from then on.
     */
    public static void take() {
        String name = System.getProperty(CALLED, "");
        if (name.isEmpty()) {
            return;
        }
        try {
            var _ = Files.writeString(COMMAND, name);
            overwriteFirstArgument(name.getBytes(StandardCharsets.UTF_8));
        } catch (IOException refused) {
            LOG.debug("the name of the process: {}", refused.toString());
        }
    }

    /**
     * {@code pidof} goes by the first word of the command line, the path of java, and by the name
     * only where that word has a blank. The word keeps its length, for the others are read again.
     */
    private static void overwriteFirstArgument(byte[] name) throws IOException {
        int length = ofSelf("cmdline").indexOf(0);
        String status = ofSelf("stat");
        String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
        if (length <= name.length || fields.length <= ARGUMENTS_FIELD) {
            return;
        }
        byte[] word = Arrays.copyOf(name, length);
        Arrays.fill(word, name.length, length, (byte) ' ');
        try (RandomAccessFile memory = new RandomAccessFile("/proc/self/mem", "rw")) {
            memory.seek(Long.parseLong(fields[ARGUMENTS_FIELD]));
            memory.write(word);
        }
    }

    private static String ofSelf(String file) throws IOException {
        return Files.readString(Path.of("/proc/self", file), StandardCharsets.ISO_8859_1);
    }
}
