package io.aplomb.linux;

import java.util.List;

/**
 * Description of a process, read from /proc.
 *
 * @param name as in {@code /proc/PID/comm}: the executable's file name unless the process changed
 *     it; at most 15 bytes
 * @param commandLine the arguments, starting with the program; empty for kernel threads
 */
public record RunningProcess(int pid, String name, List<String> commandLine) {

    public RunningProcess {
        commandLine = List.copyOf(commandLine);
    }
}
