package io.aplomb.balancer.model;

/**
 * The buffering of one message body, in memory and then in a temporary file.
 *
 * @param fileBytes the limit of the temporary file; 0 to use none
 * @param directoryBytes the limit of all temporary files of the process in the directory
 */
public record Buffering(
        boolean enabled, int memoryBytes, long fileBytes, String directory, long directoryBytes) {
    /** The default directory. Unlike {@code /tmp}, it is usually on a disk. */
    public static final String DIRECTORY = "/var/tmp";

    /** The default limit of a response's file, which is that of nginx. */
    public static final long RESPONSE_FILE_BYTES = 1 << 30;
}
