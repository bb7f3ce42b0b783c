package io.aplomb.vip.node;

import io.aplomb.base.net.HostAddress;
import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.RouteKey;
import java.io.Closeable;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Helper process that removes the virtual addresses and routes as soon as this process dies, for any reason. <p>It is a shell that reads the held addresses and routes from a pipe. Only this process has the write end, so end of file signals its death. The shell runs in its own session and is not affected by signals to this process group. A clean shutdown sends {@code done} first. If the {@code ip} command is missing or the helper dies too, the kernel removes the addresses when their lifetime expires ({@link HeldAddresses}). <p>Not thread-safe. */
final class Guard implements Closeable {

    /** Shell script that reads {@code + ARGUMENTS}, {@code - ARGUMENTS} and {@code done} lines from standard input, where the arguments form an {@code ip} removal command. At end of file it runs the remaining commands in one {@code ip -batch}. It closes its output, because a reader of a daemonizing process's output would otherwise wait for the helper to exit. */
    private static final String SCRIPT =
            """
            exec >/dev/null 2>&1
            trap '' HUP INT TERM
            held=
            while read -r sign removal; do
              case $sign in
                +) held="$held$removal
            " ;;
                -) rest=
                   while read -r line; do
                     [ -z "$line" ] || [ "$line" = "$removal" ] || rest="$rest$line
            "
                   done <<END
            $held
            END
                   held=$rest ;;
                done) exit 0 ;;
              esac
            done
            printf '%s' "$held" | ip -force -batch -
            """;

    private static final List<String> ENVIRONMENT =
            List.of("PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C");

    private final int pid;
    private final int pipeFd;
    private boolean gone;

    private Guard(int pid, int pipeFd) {
        this.pid = pid;
        this.pipeFd = pipeFd;
    }

    static Guard start() throws SystemCallException {
        Descriptors.Pipe pipe = Descriptors.pipe();
        try {
            List<String> words = List.of("aplomb-guard", "-c", SCRIPT);
            int pid = Processes.spawnAlone("/bin/sh", words, ENVIRONMENT, pipe.readFd());
            return new Guard(pid, pipe.writeFd());
        } catch (SystemCallException refused) {
            Descriptors.close(pipe.writeFd());
            throw refused;
        } finally {
            Descriptors.close(pipe.readFd());
        }
    }

    int pid() {
        return pid;
    }

    /** Registers an address for removal. */
    void holds(HostAddress address, @Nullable IpAddress peer, String device) {
        say("+ " + removal(address, peer, device));
    }

    /** Registers a route for removal. */
    void holds(RouteKey route) {
        say("+ " + removal(route));
    }

    /** Unregisters an address. */
    void released(HostAddress address, @Nullable IpAddress peer, String device) {
        say("- " + removal(address, peer, device));
    }

    /** Unregisters a route. */
    void released(RouteKey route) {
        say("- " + removal(route));
    }

    /** Returns the removal command. An address with a peer is identified by both addresses. */
    private static String removal(HostAddress address, @Nullable IpAddress peer, String device) {
        String which =
                peer == null
                        ? address.toString()
                        : address.ip() + " peer " + peer + "/" + address.prefixBits();
        return "address del " + which + " dev " + device;
    }

    private static String removal(RouteKey route) {
        return "route del " + route;
    }

    /** Stops the helper without removing anything. */
    @Override
    public void close() {
        say("done");
        ownerDied();
    }

    /** Closes the pipe, as the kernel does when this process dies. */
    void ownerDied() {
        try {
            Descriptors.close(pipeFd);
        } catch (SystemCallException ended) {
            gone = true;
        }
    }

    /** Sends a line. If the helper was killed, only the address lifetimes still protect against leftovers. */
    private void say(String line) {
        if (gone) {
            return;
        }
        try {
            Descriptors.write(pipeFd, (line + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (SystemCallException ended) {
            gone = true;
        }
    }
}
