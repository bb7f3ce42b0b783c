package io.aplomb.storage.mirror.node;

import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Transport;
import io.aplomb.storage.mirror.End;
import io.aplomb.storage.mirror.Mark;
import java.io.IOException;
import java.nio.file.Path;

/** A client of the {@link Mirrors} of any machine. Thread-safe; its calls block. */
public record MirrorClient(Transport transport) {

    static final Operation<String, MemberStatus> STATUS =
            new Operation<>("mirrors.status", String.class, MemberStatus.class);
    static final Operation<Verify, Long> VERIFY =
            new Operation<>("mirrors.verify", Verify.class, Long.class);
    static final Operation<String, Boolean> PROTECTED =
            new Operation<>("mirrors.protected", String.class, Boolean.class);
    static final Operation<Path, DirectoryInspection> INSPECT =
            new Operation<>("mirrors.inspect", Path.class, DirectoryInspection.class);
    static final Operation<Marking, Empty> MARK = Operation.of("mirrors.mark", Marking.class);
    static final Operation<Kept, KeptFiles.Listing> KEPT =
            new Operation<>("mirrors.kept", Kept.class, KeptFiles.Listing.class);
    static final Operation<String, Boolean> CATCH_UP =
            new Operation<>("mirrors.catch-up", String.class, Boolean.class);
    static final Operation<Copy, String> COPY =
            new Operation<>("mirrors.copy", Copy.class, String.class);
    static final Operation<String, Empty> REMOVE_COPY =
            Operation.of("mirrors.remove-copy", String.class);

    record Verify(String mirror, long afterMs) {}

    record Marking(Path directory, Mark mark) {}

    record Kept(Path directory, String part) {}

    record Copy(String mirror, String id) {}

    /** Returns the live state of a mirror on a node. */
    public MemberStatus status(String node, String mirror) throws IOException {
        return transport.call(node, STATUS, mirror);
    }

    /**
     * Asks for a comparison that begins after a time on the node's clock, and returns that time.
     *
     * @param afterMs milliseconds since 1970, or 0 for now
     */
    public long verify(String node, String mirror, long afterMs) throws IOException {
        return transport.call(node, VERIFY, new Verify(mirror, afterMs));
    }

    /** See {@link CatchUp#request}. */
    boolean catchUp(String node, String mirror) throws IOException {
        return transport.call(node, CATCH_UP, mirror);
    }

    /** Returns whether the mirror's directory is write-protected on a node. */
    public boolean isProtected(String node, String mirror) throws IOException {
        return transport.call(node, PROTECTED, mirror);
    }

    /** Examines the directory of an end on a node. */
    public DirectoryInspection inspect(String node, End end) throws IOException {
        return transport.call(node, INSPECT, Path.of(end.directory()));
    }

    /** Writes the mark of an end's directory on a node. */
    public void mark(String node, End end, Mark mark) throws IOException {
        transport.run(node, MARK, new Marking(Path.of(end.directory()), mark));
    }

    /** Lists the files that runs have replaced in an end's directory on a node. */
    public KeptFiles.Listing kept(String node, End end, String part) throws IOException {
        return transport.call(node, KEPT, new Kept(Path.of(end.directory()), part));
    }

    /**
     * Has a node make a {@link DrillCopy}.
     *
     * @param id identifies the copy, so that the request can be repeated
     * @return its directory, or an empty text while it is being made
     */
    String copy(String node, String mirror, String id) throws IOException {
        return transport.call(node, COPY, new Copy(mirror, id));
    }

    void removeCopy(String node, String mirror) throws IOException {
        transport.run(node, REMOVE_COPY, mirror);
    }
}
