package io.aplomb.balancer.observability.log;

/**
 * A message from another program that is being forwarded to a target.
 *
 * @param level the severity from its priority, or 0 if it has none
 * @param arrivedUs arrival time in microseconds since the epoch
 */
record ForwardedLine(ReceivedLine received, int level, long arrivedUs) implements LogLine {

    @Override
    public String message() {
        return received.message();
    }

    @Override
    public LogLine withLevel(int other) {
        return new ForwardedLine(received, other, arrivedUs);
    }
}
