package io.aplomb.monitoring.node;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.codec.digest.Crypt;

/**
 * Authorized trap senders, from the trap section of Mon's auth.cf. Each line has a host, a user and
 * a crypt(3) password hash; an asterisk matches any host or user.
 */
record TrapSenders(List<Sender> senders) {

    private static final String ANY = "*";

    /** One entry of the trap section. */
    record Sender(String host, String user, String password) {

        boolean permits(String address, String name, String secret) {
            return (host.equals(ANY) || host.equals(address))
                    && (user.equals(ANY)
                            || (user.equals(name)
                                    && Crypt.crypt(secret, password).equals(password)));
        }
    }

    /**
     * Reads the file. If it does not exist, no sender is authorized.
     *
     * @throws IOException if a line is invalid or a host cannot be resolved
     */
    static TrapSenders read(Path file) throws IOException {
        List<Sender> senders = new ArrayList<>();
        boolean traps = false;
        int number = 0;
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            number++;
            String text = line.strip();
            if (text.matches("(command|trap)\\s+section")) {
                traps = text.startsWith("trap");
            } else if (traps && !text.isEmpty() && !text.startsWith("#")) {
                String[] cells = text.split("\\s+");
                if (cells.length != 3) {
                    throw new IOException(
                            "%s:%d: a trap sender requires a host, a user and a password"
                                    .formatted(file, number));
                }
                String host = cells[0].equals(ANY) ? ANY : address(cells[0]);
                senders.add(new Sender(host, cells[1], cells[2]));
            }
        }
        return new TrapSenders(senders);
    }

    private static String address(String host) throws IOException {
        return InetAddress.getByName(host).getHostAddress();
    }

    boolean permits(String address, String name, String secret) {
        return senders.stream().anyMatch(each -> each.permits(address, name, secret));
    }
}
