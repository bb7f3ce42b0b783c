package io.aplomb.host.control;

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

/** Sockets in a run folder, and those among them that killed processes left. */
final class Leftovers {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.desk");

    private static final Pattern NAME = Pattern.compile("[a-z]+-([0-9]{1,18})(\\.[0-9]+)?\\.sock");

    /** More processes than these are not looked at. */
    private static final int MAX_SOCKETS = 256;

    private Leftovers() {}

    /** The sockets of a folder by name; none of one that is not there. */
    static List<Path> sockets(Path folder) {
        List<Path> sockets = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, "*.sock")) {
            for (Path entry : entries) {
                if (sockets.size() < MAX_SOCKETS && number(entry) >= 0) {
                    sockets.add(entry);
                }
            }
        } catch (IOException nobody) {
            LOG.debug("no processes in {}: {}", folder, nobody.getMessage());
        }
        sockets.sort(null);
        return sockets;
    }

    /** Takes away what killed processes of a component left; the others still tell of a death. */
    static void sweep(Path folder, String component) {
        for (Path socket : sockets(folder)) {
            if (component(socket).equals(component) && isLeft(socket)) {
                try {
                    boolean _ = Files.deleteIfExists(socket);
                } catch (IOException notAllowed) {
                    LOG.debug("{} stays: {}", socket, notAllowed.getMessage());
                }
            }
        }
    }

    /** Whether its process is no more. */
    static boolean isLeft(Path socket) {
        // One that is just being opened refuses connections for a moment, and is alive.
        return ProcessHandle.of(number(socket)).isEmpty() && refuses(socket);
    }

    /** What the process of one of {@link #sockets} is. */
    static String component(Path socket) {
        String name = String.valueOf(socket.getFileName());
        return name.substring(0, name.indexOf('-'));
    }

    private static boolean refuses(Path socket) {
        try (SocketChannel _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return false;
        } catch (ConnectException nobody) {
            return true;
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Of the process that it belongs to; -1 for any other file. */
    static long number(Path socket) {
        Matcher name = NAME.matcher(String.valueOf(socket.getFileName()));
        return name.matches() ? Long.parseLong(name.group(1)) : -1;
    }
}
