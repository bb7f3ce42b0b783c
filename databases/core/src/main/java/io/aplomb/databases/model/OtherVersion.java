package io.aplomb.databases.model;

import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The major version that a set does not run, from the start of an upgrade until its confirmation.
 * Immutable.
 *
 * @param programs its {@link Option#PROGRAM_DIRECTORY}; empty for the usual one
 * @param identity the identifier of its data; empty while it is planned
 * @param end the end of its log, if it is the former version
 */
public record OtherVersion(Role role, int version, String programs, String identity, Position end) {
    private static final String PREFIX = "upgrade.";

    /** The meaning of the version's data. */
    public enum Role {
        /** An upgrade to it has been requested. None of its servers has accepted a write. */
        PLANNED,
        /** The set has been upgraded from it, and can return to it. */
        FORMER,
        /** The set never starts its data again. */
        ABANDONED
    }

    /** Returns the target of an upgrade. */
    public static OtherVersion planned(int version, String programs) {
        return new OtherVersion(Role.PLANNED, version, programs, "", Position.START);
    }

    /** Returns a copy in another role. */
    public OtherVersion with(Role changed) {
        return new OtherVersion(changed, version, programs, identity, end);
    }

    static boolean isKey(String option) {
        return option.startsWith(PREFIX);
    }

    /** Returns the entries by which {@link Settings#options} holds this value. */
    Map<String, String> options() {
        return Map.of(
                PREFIX + "role",
                        switch (role) {
                            case PLANNED -> "planned";
                            case FORMER -> "former";
                            case ABANDONED -> "abandoned";
                        },
                PREFIX + "version", Integer.toString(version),
                PREFIX + "programs", programs,
                PREFIX + "identity", identity,
                PREFIX + "end", Long.toString(end.sequence()),
                PREFIX + "end-text", end.text(),
                PREFIX + "end-ms", Long.toString(end.lastWriteMs()));
    }

    static Optional<OtherVersion> of(Map<String, String> options) {
        UnaryOperator<String> value = key -> options.getOrDefault(PREFIX + key, "");
        if (value.apply("role").isEmpty()) {
            return Optional.empty();
        }
        Role role =
                switch (value.apply("role")) {
                    case "planned" -> Role.PLANNED;
                    case "former" -> Role.FORMER;
                    case "abandoned" -> Role.ABANDONED;
                    default -> throw new IllegalArgumentException("unknown state of an upgrade");
                };
        return Optional.of(
                new OtherVersion(
                        role,
                        Integer.parseInt(value.apply("version")),
                        value.apply("programs"),
                        value.apply("identity"),
                        new Position(
                                Long.parseLong(value.apply("end")),
                                value.apply("end-text"),
                                Long.parseLong(value.apply("end-ms")))));
    }
}
