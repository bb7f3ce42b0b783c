package io.aplomb.balancer.expr.value;

/**
 * Character sequence that limits the number of reads, to emulate PCRE's match limit, which
 * java.util.regex lacks. Use one instance per search. Not thread-safe.
 */
final class MeteredText implements CharSequence {

    /** PCRE's default limit. */
    private static final long BASE_READS = 10_000_000;

    /**
     * Additional reads allowed, multiplied by the square of the length. An ordinary expression may
     * scan to the end and back from every position, and a client must not be able to bypass it by
     * padding the request.
     */
    private static final long QUADRATIC_READS = 2;

    /** Signals that the read limit has been reached. */
    static final class ExhaustedException extends RuntimeException {
        ExhaustedException() {
            super(null, null, false, false);
        }
    }

    private final String text;
    private long readsLeft;

    MeteredText(String text) {
        this.text = text;
        this.readsLeft = BASE_READS + QUADRATIC_READS * text.length() * text.length();
    }

    @Override
    public char charAt(int index) {
        if (--readsLeft < 0) {
            throw new ExhaustedException();
        }
        return text.charAt(index);
    }

    @Override
    public int length() {
        return text.length();
    }

    @Override
    public String subSequence(int start, int end) {
        return text.substring(start, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
