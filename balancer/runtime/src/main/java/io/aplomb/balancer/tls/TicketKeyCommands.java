package io.aplomb.balancer.tls;

import io.aplomb.base.Bytes;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The runtime API commands {@code show tls-keys} and {@code set ssl tls-key} (management guide
 * 9.3). Thread-safe.
 */
public final class TicketKeyCommands {

    private final Supplier<LoadedTlsContexts> running;

    TicketKeyCommands(Supplier<LoadedTlsContexts> running) {
        this.running = running;
    }

    /** Runs {@code show tls-keys [#ID|FILE|*]}. */
    public String show(List<String> arguments) {
        List<TicketKeyFile> files = running.get().ticketKeyFiles();
        boolean all = arguments.isEmpty() || arguments.getFirst().equals("*");
        int wanted = all ? -1 : find(files, arguments.getFirst());
        if (!all && wanted < 0) {
            return "'show tls-keys' unable to locate referenced filename\n";
        }
        StringBuilder out =
                new StringBuilder(arguments.isEmpty() ? "# id (file)\n" : "# id secret\n");
        for (int id = 0; id < files.size(); id++) {
            TicketKeyFile file = files.get(id);
            if (arguments.isEmpty()) {
                out.append("%d (%s)\n".formatted(id, file.name()));
            } else if (all || id == wanted) {
                out.append("# %d (%s)\n".formatted(id, file.name()));
                int index = 0;
                for (Bytes key : file.keys()) {
                    out.append(
                            "%d.%d %s\n"
                                    .formatted(
                                            id,
                                            index++,
                                            Base64.getEncoder().encodeToString(key.toArray())));
                }
            }
        }
        return out.toString();
    }

    /** Runs {@code set ssl tls-key #ID|FILE KEY}. */
    public String set(List<String> arguments) {
        if (arguments.size() < 2) {
            return "'set ssl tls-key' expects a filename and the new TLS key in base64 encoding.\n";
        }
        List<TicketKeyFile> files = running.get().ticketKeyFiles();
        int id = find(files, arguments.getFirst());
        if (id < 0) {
            return "'set ssl tls-key' unable to locate referenced filename\n";
        }
        Bytes key = TicketKeyFile.decode(arguments.get(1));
        if (key == null) {
            return "'set ssl tls-key' received invalid base64 encoded TLS key.\n";
        }
        return files.get(id).rotate(key)
                ? "TLS ticket key updated!\n"
                : "'set ssl tls-key' received a key of wrong size.\n";
    }

    private static int find(List<TicketKeyFile> files, String reference) {
        return IntStream.range(0, files.size())
                .filter(id -> reference.equals("#" + id) || reference.equals(files.get(id).name()))
                .findFirst()
                .orElse(-1);
    }
}
