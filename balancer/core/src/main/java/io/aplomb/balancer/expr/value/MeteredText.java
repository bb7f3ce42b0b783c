package io.aplomb.balancer.expr.value;

/**
 * A text that can be read only so often: PCRE's match limit, which java.util.regex lacks. For one
 * search on one thread.
 */
final class MeteredText implements CharSequence {

    /** PCRE's default limit. */
    private static final long BASE_READS = 10_000_000;

    /**
     * Times the square of the length. An ordinary expression may run to the end and back from each
     * place, and padding must not get a request past it.
     */
    private static final long QUADRATIC_READS = 2;

    /** The reads are used up. */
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
