package io.aplomb.doctor;

/** What puts the settings of this machine right. */
@FunctionalInterface
public interface Remedy {

    /**
     * Shows a person what it would change, and does it if he agrees.
     *
     * @param agreed whether he has done so already
     * @return false where the machine refused it; why was said
     */
    boolean offer(boolean agreed);
}
