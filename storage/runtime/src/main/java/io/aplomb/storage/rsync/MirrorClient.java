package io.aplomb.storage.rsync;

import io.aplomb.host.control.PlatformJson;
import io.aplomb.storage.mirror.End;
import io.aplomb.storage.mirror.Mark;
import java.io.IOException;
import java.util.List;

/** A client of the {@link Mirrors} of any machine. Thread-safe; its calls block. */
public record MirrorClient(Transport transport) {

    static final String STATUS = "status";
    static final String VERIFY = "verify";
    static final String PROTECTED = "protected";
    static final String INSPECT = "inspect";
    static final String MARK = "mark";
    static final String KEPT = "kept";
    static final String CATCH_UP = "catch-up";
    static final String COPY = "copy";
    static final String REMOVE_COPY = "remove-copy";

    /** The daemon's authenticated channel to the machines of the cluster, including itself. */
    public interface Transport {
        /** Sends a request whose first element names a service, and returns the response. */
        String call(String machine, List<String> request) throws IOException;
    }

    MemberStatus status(String node, String mirror) throws IOException {
        return call(MemberStatus.class, node, STATUS, mirror, "");
    }

    /**
     * Asks for a comparison that begins after a time on the node's clock, and returns that time.
     *
     * @param afterMs milliseconds since 1970, or 0 for now
     */
    long verify(String node, String mirror, long afterMs) throws IOException {
        return call(Long.class, node, VERIFY, mirror, Long.toString(afterMs));
    }

    /** See {@link CatchUp#request}. */
    boolean catchUp(String node, String mirror) throws IOException {
        return call(Boolean.class, node, CATCH_UP, mirror, "");
    }

    boolean isProtected(String node, String mirror) throws IOException {
        return call(Boolean.class, node, PROTECTED, mirror, "");
    }

    DirectoryInspection inspect(String node, End end) throws IOException {
        return call(DirectoryInspection.class, node, INSPECT, end.directory(), "");
    }

    void mark(String node, End end, Mark mark) throws IOException {
        Boolean _ = call(Boolean.class, node, MARK, end.directory(), PlatformJson.write(mark));
    }

    KeptFiles.Listing kept(String node, End end, String part) throws IOException {
        return call(KeptFiles.Listing.class, node, KEPT, end.directory(), part);
    }

    /**
     * Has a node make a {@link DrillCopy}.
     *
     * @param id identifies the copy, so that the request can be repeated
     * @return its directory, or an empty text while it is being made
     */
    String copy(String node, String mirror, String id) throws IOException {
        return call(String.class, node, COPY, mirror, id);
    }

    void removeCopy(String node, String mirror) throws IOException {
        Boolean _ = call(Boolean.class, node, REMOVE_COPY, mirror, "");
    }

    private <T> T call(
            Class<T> type, String node, String operation, String subject, String argument)
            throws IOException {
        return PlatformJson.read(
                transport.call(node, List.of(Mirrors.SERVICE, operation, subject, argument)), type);
    }
}
