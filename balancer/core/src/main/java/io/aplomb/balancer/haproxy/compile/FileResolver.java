package io.aplomb.balancer.haproxy.compile;

import io.aplomb.base.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Access to the files that a configuration refers to. Called on the loading thread. */
public interface FileResolver {

    /** Returns the kind of file at the path. */
    Kind kind(String path);

    /** Reads a whole file. */
    Content read(String path);

    /** Returns the IPv4 address of a host named in an ACL, or null if it cannot be resolved. */
    default @Nullable String address(String host) {
        return null;
    }

    /** Returns all addresses of a host, or none if it cannot be resolved. */
    default List<String> addresses(String host) {
        return List.of();
    }

    /** Kind of file at a path. */
    enum Kind {
        FILE,
        DIRECTORY,
        /** The path does not exist or is not accessible to this user. */
        ABSENT
    }

    /** The outcome of reading a file. */
    sealed interface Content {

        /** The file's contents. */
        record Data(Bytes bytes) implements Content {}

        /**
         * The file cannot be read.
         *
         * @param reason text for a message, such as {@code No such file or directory}
         */
        record Unreadable(String reason) implements Content {}
    }
}
