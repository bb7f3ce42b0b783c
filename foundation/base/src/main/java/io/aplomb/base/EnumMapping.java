package io.aplomb.base;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The correspondence between an enum of the model and the protobuf enum that stores it. Immutable.
 *
 * <p>The protobuf enum begins with {@code PREFIX_UNKNOWN = 0}, and has a value {@code PREFIX_NAME}
 * for each constant. Only the numbers are stored, so both can be renamed together.
 *
 * @param <M> the enum of the model
 * @param <P> the generated enum
 */
public final class EnumMapping<M extends Enum<M>, P extends Enum<P>> {
    private static final String UNKNOWN = "UNKNOWN";

    private final Map<M, P> stored;
    private final Map<P, M> constants;
    private final @Nullable M unknown;

    /**
     * Pairs the constants by their names.
     *
     * @throws IllegalArgumentException if the protobuf enum lacks one
     */
    public EnumMapping(Class<M> model, Class<P> protobuf) {
        P zero = protobuf.getEnumConstants()[0];
        Check.argument(zero.name().endsWith(UNKNOWN), "the first value must be UNKNOWN");
        String prefix = zero.name().substring(0, zero.name().length() - UNKNOWN.length());
        stored = new EnumMap<>(model);
        constants = new EnumMap<>(protobuf);
        for (M constant : model.getEnumConstants()) {
            P value = Enum.valueOf(protobuf, prefix + constant.name());
            stored.put(constant, value);
            constants.put(value, constant);
        }
        unknown = constants.get(zero);
    }

    /** Returns the value that stores a constant. */
    public P write(M constant) {
        return Objects.requireNonNull(stored.get(constant));
    }

    /**
     * Returns the constant for a stored value. One that a later release has added is read as the
     * model's constant {@code UNKNOWN}.
     *
     * @throws IllegalArgumentException if the value is unknown and the model has no such constant
     */
    public M read(P value) {
        M constant = constants.getOrDefault(value, unknown);
        if (constant == null) {
            throw new IllegalArgumentException(
                    "unknown value of " + value.getDeclaringClass().getSimpleName());
        }
        return constant;
    }

    /** Returns whether the model has a constant for a stored value. */
    public boolean knows(P value) {
        return constants.containsKey(value);
    }
}
