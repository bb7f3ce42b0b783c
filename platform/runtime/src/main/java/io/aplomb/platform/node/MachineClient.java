package io.aplomb.platform.node;

import io.aplomb.host.control.MachineService;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.platform.model.Account;
import io.aplomb.platform.model.SharedFiles;
import io.aplomb.platform.node.PlatformService.Request;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The client of one machine's {@link PlatformService}. Each method blocks, and throws an {@link
 * IOException} with a message for the administrator.
 *
 * @param transport sends a request, which begins with the name of the service, to that machine
 */
public record MachineClient(MachineService transport) {
    /** Small enough for the daemon's heap, which holds several copies of a request. */
    private static final int CHUNK_BYTES = 1 << 20;

    /**
     * The committed state of the cluster.
     *
     * @param cib its configuration, as a CIB in XML
     * @param addresses the first address of each member
     */
    public record State(
            String cib,
            Set<String> secrets,
            Map<String, String> journal,
            Map<String, String> addresses) {}

    private String ask(Request request, List<String> arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of(PlatformService.NAME, request.name()));
        all.addAll(arguments);
        return transport.handle(all);
    }

    private void send(Request request, List<String> arguments) throws IOException {
        String _ = ask(request, arguments);
    }

    /** Returns the state, with every change that was accepted before the call. */
    public State state() throws IOException {
        return PlatformJson.read(ask(Request.STATE, List.of()), State.class);
    }

    /** Commits an entry of the journal. An empty value removes it. */
    public void record(String key, String value) throws IOException {
        send(Request.RECORD, List.of(key, value));
    }

    /** Returns the password of the applications' database account. */
    public String databasePassword() throws IOException {
        return ask(Request.DATABASE_PASSWORD, List.of());
    }

    /** Returns whether {@code aplomb apply} is running on the machine. */
    public boolean isApplying() throws IOException {
        return Boolean.parseBoolean(ask(Request.APPLYING, List.of()));
    }

    /** Returns those {@linkplain Requirement#anyOf signs} that the machine has. */
    public Set<String> present(List<String> signs) throws IOException {
        return ask(Request.SIGNS, signs).lines().collect(Collectors.toSet());
    }

    /** Copies a file or directory to the machine, where it appears completely or not at all. */
    public void upload(SourceTree source, String reader, String digest) throws IOException {
        try (OutputStream out = new BufferedOutputStream(new Chunks(digest), CHUNK_BYTES)) {
            Archive.write(source, reader, out);
        }
        send(Request.UNPACK, List.of(digest));
    }

    private final class Chunks extends OutputStream {
        private final String digest;
        private long offset;

        Chunks(String digest) {
            this.digest = digest;
        }

        @Override
        public void write(int single) throws IOException {
            write(new byte[] {(byte) single}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            String text =
                    Base64.getEncoder()
                            .encodeToString(Arrays.copyOfRange(bytes, from, from + length));
            send(Request.APPEND, List.of(digest, Long.toString(offset), text));
            offset += length;
        }
    }

    /** Removes the copies other than those with the digests. */
    public void prune(Set<String> kept) throws IOException {
        send(Request.PRUNE, List.copyOf(kept));
    }

    /** Creates an application's own account, unless it exists. */
    public void createAccount(Account account) throws IOException {
        send(
                Request.ACCOUNT,
                List.of(account.name(), Integer.toString(account.id().orElseThrow())));
    }

    /**
     * Creates a directory if necessary, and gives it to the first of the accounts that exists,
     * alone.
     */
    public void own(String directory, List<String> accounts) throws IOException {
        send(Request.OWN, Stream.concat(Stream.of(directory), accounts.stream()).toList());
    }

    /** Creates an empty file, unless something of that name exists. */
    public void createFile(String path) throws IOException {
        send(Request.CREATE_FILE, List.of(path));
    }

    /** Requests a page from the machine, and returns the problem unless its status is below 400. */
    public Optional<String> check(URI page, String host) throws IOException {
        return Optional.of(ask(Request.CHECK, List.of(page.toString(), host)))
                .filter(text -> !text.isEmpty());
    }

    /** Returns the number of established TCP connections to a port of the machine. */
    public int connections(int port) throws IOException {
        return Integer.parseInt(ask(Request.CONNECTIONS, List.of(Integer.toString(port))));
    }

    /**
     * Sends SIGKILL to the processes that listen on a TCP port, except for the daemon and PID 1.
     */
    public void kill(int port) throws IOException {
        send(Request.KILL, List.of(Integer.toString(port)));
    }

    /** Appends a line to a writer's drill file in the shared directory, and flushes it to disk. */
    public void appendDrillLog(SharedFiles files, String writer, String line) throws IOException {
        send(
                Request.DRILL_APPEND,
                List.of(files.mount(), Boolean.toString(files.isVolume()), writer, line));
    }

    /** Returns the text of a writer's drill file, which is empty if there is none. */
    public String readDrillLog(SharedFiles files, String writer) throws IOException {
        return ask(Request.DRILL_READ, List.of(files.mount(), writer));
    }

    /** Deletes a writer's drill file if there is one, or only empties it. */
    public void clearDrillLog(SharedFiles files, String writer, boolean delete) throws IOException {
        send(Request.DRILL_CLEAR, List.of(files.mount(), writer, Boolean.toString(delete)));
    }
}
