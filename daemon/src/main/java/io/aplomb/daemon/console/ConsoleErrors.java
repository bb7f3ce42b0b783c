package io.aplomb.daemon.console;

import io.aplomb.linux.SystemError;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Turns I/O errors of the console command into messages with advice. */
public final class ConsoleErrors {

    private ConsoleErrors() {}

    /** Explains a failure to bind the listening address. */
    static IOException of(BindException refused, InetSocketAddress address) {
        String location = ConsoleAddress.text(address);

        String message =
                switch (SystemError.of(refused).orElse(null)) {
                    case EADDRINUSE ->
                            ("%s is taken by another program (ss -ltnp shows which); choose"
                                            + " another address: aplomb console %s %s")
                                    .formatted(
                                            location,
                                            ConsoleSpec.LISTEN,
                                            ConsoleAddress.text(
                                                    new InetSocketAddress(
                                                            address.getAddress(),
                                                            address.getPort() + 1)));
                    case EACCES -> location + ": only root may listen at ports below 1024";
                    case EADDRNOTAVAIL -> location + ": this machine does not have that address";
                    case null, default -> location + ": " + SystemError.reason(refused);
                };
        return new IOException(message, refused);
    }

    /** Explains any other error. File system exceptions otherwise name only the file. */
    public static String text(IOException failed) {
        return switch (failed) {
            case AccessDeniedException denied ->
                    "%s: %s may not do this%s"
                            .formatted(
                                    denied.getFile(),
                                    System.getProperty("user.name", "this user"),
                                    owner(denied.getFile()));
            case NoSuchFileException missing -> missing.getFile() + ": there is no such file";
            case FileSystemException other when other.getReason() == null ->
                    other.getFile() + ": " + other.getClass().getSimpleName();
            default -> String.valueOf(failed.getMessage());
        };
    }

    private static String owner(String file) {
        for (Path location = Path.of(file); location != null; location = location.getParent()) {
            try {
                return ": %s belongs to %s"
                        .formatted(location, Files.getOwner(location, LinkOption.NOFOLLOW_LINKS));
            } catch (IOException hidden) {
                // The owner cannot be read; try the parent directory.
            }
        }
        return "";
    }
}
