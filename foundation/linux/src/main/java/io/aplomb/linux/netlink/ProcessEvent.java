package io.aplomb.linux.netlink;

/** Process change reported by the kernel. Threads are not reported. */
public sealed interface ProcessEvent {

    /** A process was created, executed another program or changed its name. */
    record Changed(int pid) implements ProcessEvent {}

    /** A process exited. */
    record Exited(int pid) implements ProcessEvent {}

    /** Events were lost, so cached state must be reloaded. */
    record Lost() implements ProcessEvent {}
}
