package io.aplomb.balancer.observability.log;

/**
 * A line of another program on its way to a target.
 *
 * @param level of its priority, 0 if it has none
 * @param arrivedUs microseconds since 1970
 */
record ForwardedLine(ReceivedLine received, int level, long arrivedUs) implements LogLine {

    @Override
    public String message() {
        return received.message();
    }

    @Override
    public LogLine at(int other) {
        return new ForwardedLine(received, other, arrivedUs);
    }
}
