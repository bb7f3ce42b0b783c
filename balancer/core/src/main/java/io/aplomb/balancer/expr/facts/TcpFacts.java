package io.aplomb.balancer.expr.facts;

/** Kernel statistics of a TCP connection (TCP_INFO). Times are in microseconds. */
public interface TcpFacts {

    /** Returns the smoothed round trip time. */
    long rttUs();

    /** Returns the mean deviation of the round trip time. */
    long rttVarianceUs();

    /** Returns the number of segments sent but not yet acknowledged. */
    long unacknowledged();

    /** Returns the number of selectively acknowledged segments. */
    long selectivelyAcknowledged();

    /** Returns the number of segments presumed lost. */
    long lost();

    /** Returns the number of segments being retransmitted. */
    long retransmissions();

    /** Returns the number of forward-acknowledged segments. */
    long forwardAcknowledged();

    /** Returns the reordering metric. */
    long reordering();
}
