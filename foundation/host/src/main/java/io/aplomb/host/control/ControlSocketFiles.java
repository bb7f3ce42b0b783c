package io.aplomb.host.control;

import io.aplomb.linux.ProcessTable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the control sockets in a runtime directory and detects stale ones left by killed processes.
 */
final class ControlSocketFiles {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.control");

    private static final Pattern NAME = Pattern.compile("[a-z]+-([0-9]{1,9})(\\.[0-9]+)?\\.sock");

    /** Further sockets are ignored. */
    private static final int MAX_SOCKETS = 256;

    private ControlSocketFiles() {}

    /**
     * Returns the sockets in a directory, sorted by name; empty if the directory does not exist.
     */
    static List<Path> sockets(Path directory) {
        List<Path> sockets = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, "*.sock")) {
            for (Path entry : entries) {
                if (sockets.size() < MAX_SOCKETS && pid(entry) >= 0) {
                    sockets.add(entry);
                }
            }
        } catch (IOException unavailable) {
            LOG.debug("no processes in {}: {}", directory, unavailable.getMessage());
        }
        sockets.sort(null);
        return sockets;
    }

    /**
     * Removes the stale sockets of one component. Those of other components remain as evidence that
     * they died.
     */
    static void removeStale(Path directory, String component) {
        for (Path socket : sockets(directory)) {
            if (component(socket).equals(component) && isStale(socket)) {
                try {
                    Files.deleteIfExists(socket);
                } catch (IOException notAllowed) {
                    LOG.debug("cannot remove {}: {}", socket, notAllowed.getMessage());
                }
            }
        }
    }

    /** Returns whether the socket's process has exited, even if it has not been reaped yet. */
    static boolean isStale(Path socket) {
        // Check the PID too: a live socket refuses connections briefly while it is being opened.
        return ProcessTable.running((int) pid(socket)).isEmpty() && refuses(socket);
    }

    /** Returns the component name of one of the {@link #sockets}. */
    static String component(Path socket) {
        String name = String.valueOf(socket.getFileName());
        return name.substring(0, name.indexOf('-'));
    }

    private static boolean refuses(Path socket) {
        try (SocketChannel _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return false;
        } catch (ConnectException unavailable) {
            return true;
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Returns the PID in a socket's name, or -1 for any other file. */
    static long pid(Path socket) {
        Matcher name = NAME.matcher(String.valueOf(socket.getFileName()));
        return name.matches() ? Long.parseLong(name.group(1)) : -1;
    }
}
