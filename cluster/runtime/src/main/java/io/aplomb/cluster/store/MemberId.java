package io.aplomb.cluster.store;

import java.util.regex.Pattern;

/**
 * Identity of a store member. The name is the node's and may be reused by a new machine. The ID
 * belongs to the data on one disk: a node that has lost its data needs a new ID, or it could vote
 * twice.
 *
 * @param name letters, digits, dots, hyphens and underscores
 * @param id the same characters; chosen by the caller and never reused
 */
public record MemberId(String name, String id) implements Comparable<MemberId> {
    private static final Pattern VALID_NAME = Pattern.compile("[A-Za-z0-9._-]{1,120}");

    public MemberId {
        if (!VALID_NAME.matcher(name).matches() || !VALID_NAME.matcher(id).matches()) {
            throw new IllegalArgumentException("invalid member name or id: " + name + ", " + id);
        }
    }

    /** Parses the format of {@link #toString}. */
    static MemberId parse(String text) {
        int at = text.lastIndexOf('@');
        if (at < 0) {
            throw new IllegalArgumentException("not NAME@ID: " + text);
        }
        return new MemberId(text.substring(0, at), text.substring(at + 1));
    }

    @Override
    public int compareTo(MemberId other) {
        return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
        return name + "@" + id;
    }
}
