package io.aplomb.cache.vcl;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/**
 * The arguments by which a {@code shard} director selects a backend; see vmod_directors(3). A null
 * component is taken from the next set of defaults.
 */
record ShardChoice(
        @Nullable String by,
        @Nullable Long key,
        @Nullable Long alternative,
        @Nullable Double warmup,
        @Nullable Boolean rampup,
        @Nullable String healthy) {
    static final ShardChoice EMPTY = new ShardChoice(null, null, null, null, null, null);
    static final ShardChoice DEFAULT = new ShardChoice("HASH", 0L, 0L, -1.0, true, "CHOSEN");

    /** The parameters that {@link #of} reads. */
    static final String PARAMETERS =
            "[ENUM{HASH|URL|KEY|BLOB} by], [INT key], [BLOB key_blob], [INT alt], [REAL warmup], [BOOL rampup], [ENUM{CHOSEN|IGNORE|ALL} healthy]";

    private static final long MAX_KEY = 0xFFFF_FFFFL;

    /** Reads the first arguments of a call, and fails the task if they are inconsistent. */
    static ShardChoice of(Arguments a) {
        String by = (String) a.nullable(0);
        if ("KEY".equals(by) != a.given(1) || "BLOB".equals(by) != a.given(2)) {
            throw new VclFailure(
                    "shard: by=KEY and key, and by=BLOB and key_blob, must be given together");
        }
        Long key = a.given(2) ? Long.valueOf(leadingInt(a.blob(2))) : (Long) a.nullable(1);
        if (key != null && (key < 0 || key > MAX_KEY)) {
            throw new VclFailure("shard: invalid key " + key);
        }
        if ((a.given(3) && a.integer(3) < 0)
                || (a.given(4) && a.real(4) != -1 && (a.real(4) < 0 || a.real(4) > 1))) {
            throw new VclFailure(
                    "shard: alt must not be negative, and warmup must be -1 or between 0 and 1");
        }
        return new ShardChoice(
                by,
                key,
                (Long) a.nullable(3),
                a.given(4) ? Double.valueOf(a.real(4)) : null,
                (Boolean) a.nullable(5),
                (String) a.nullable(6));
    }

    /** Returns this choice, with the missing components taken from another. */
    ShardChoice over(ShardChoice other) {
        return new ShardChoice(
                either(by, other.by),
                either(key, other.key),
                either(alternative, other.alternative),
                either(warmup, other.warmup),
                either(rampup, other.rampup),
                either(healthy, other.healthy));
    }

    /** Returns the position on the ring for a task. The choice must be complete. */
    long position(Task task) {
        return switch (requireNonNull(by)) {
            case "KEY", "BLOB" -> requireNonNull(key);
            case "HASH" ->
                    isFetching(task)
                            ? leadingInt(task.digest())
                            : ShardRing.key(task.requestHead().target());
            default -> ShardRing.key(task.requestHead().target());
        };
    }

    /** Returns whether a task has a {@code bereq}. */
    static boolean isFetching(Task task) {
        return task instanceof FetchTask || task.hook == Hook.PIPE;
    }

    private static <T> @Nullable T either(@Nullable T first, @Nullable T second) {
        return first != null ? first : second;
    }

    private static long leadingInt(byte[] bytes) {
        long value = 0;
        for (int i = 0; i < Math.min(Integer.BYTES, bytes.length); i++) {
            value = value << Byte.SIZE | Byte.toUnsignedInt(bytes[i]);
        }
        return value;
    }
}
