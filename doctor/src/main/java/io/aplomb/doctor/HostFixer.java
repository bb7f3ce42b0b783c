package io.aplomb.doctor;

/** Corrects this machine's operating system settings for {@code aplomb doctor --fix}. */
@FunctionalInterface
public interface HostFixer {

    /**
     * Shows the planned changes and applies them if the operator confirms.
     *
     * @param confirmed whether the operator has already confirmed
     * @return false if the changes could not be applied; the reason has been printed
     */
    boolean offer(boolean confirmed);
}
