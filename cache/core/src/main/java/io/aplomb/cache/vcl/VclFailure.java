package io.aplomb.cache.vcl;

/** An error at run time, which has the effect of {@code return (fail)}. */
final class VclFailure extends RuntimeException {
    VclFailure(String message) {
        super(message, null, false, false);
    }
}
