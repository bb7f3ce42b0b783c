package io.aplomb.host.process;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.slf4j.LoggerFactory;

/**
 * Sets the name under which {@code ps}, {@code pidof}, {@code killall -0 haproxy} in a {@code
 * vrrp_script}, and {@code vrrp_track_process} find this process. Otherwise it would be {@code
 * java}.
 */
public final class ProcessName {

    /** Names the whole process, whichever thread writes it (proc_pid_comm(5)). */
    private static final Path COMMAND = Path.of("/proc/self/comm");

    /** The index of {@code arg_start} among the fields after the name (proc_pid_stat(5)). */
    private static final int ARGUMENTS_FIELD = 45;

    /** The system property in which the launcher passes the invoked name. */
    private static final String NAME_PROPERTY = "aplomb.name";

    private ProcessName() {}

    /**
     * Adopts the name under which the program was invoked, if the launcher passed one; the kernel
     * keeps 15 bytes. A proxy calls this only once it is serving, because health checks take the
     * name as proof of that.
     */
    public static void apply() {
        String name = System.getProperty(NAME_PROPERTY, "");
        if (name.isEmpty() || !ThisComputer.isLinux()) {
            return;
        }
        try {
            Files.writeString(COMMAND, name);
            overwriteFirstArgument(name.getBytes(StandardCharsets.UTF_8));
        } catch (IOException refused) {
            // Not in a field, because some short commands never start the logging.
            LoggerFactory.getLogger(ProcessName.class)
                    .debug("cannot set the process name: {}", refused.toString());
        }
    }

    /**
     * Overwrites argv[0]. {@code pidof} matches argv[0], the path of java, and falls back to the
     * process name only if argv[0] contains a space. The length is preserved, because the other
     * arguments are read again later.
     */
    private static void overwriteFirstArgument(byte[] name) throws IOException {
        int length = ofSelf("cmdline").indexOf(0);
        String status = ofSelf("stat");
        String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
        if (length <= name.length || fields.length <= ARGUMENTS_FIELD) {
            return;
        }
        byte[] padded = Arrays.copyOf(name, length);
        Arrays.fill(padded, name.length, length, (byte) ' ');
        try (RandomAccessFile memory = new RandomAccessFile("/proc/self/mem", "rw")) {
            memory.seek(Long.parseLong(fields[ARGUMENTS_FIELD]));
            memory.write(padded);
        }
    }

    private static String ofSelf(String file) throws IOException {
        return Files.readString(Path.of("/proc/self", file), StandardCharsets.ISO_8859_1);
    }
}
