package io.aplomb.cluster.heartbeat;

import java.util.concurrent.TimeUnit;

/** Tracks the heartbeats of one connection: their sequence numbers and round-trip time. Does no I/O. Not thread-safe. */
final class BeatClock {

    /** Number of send times kept. A link is declared lost long before the peer could echo an older heartbeat. */
    private static final int REMEMBERED = 256;

    /** A new round-trip sample has a weight of 1 divided by this number (RFC 6298, 2). */
    private static final int SMOOTHING = 8;

    private static final long UNKNOWN = -1;

    private long beatNs;
    private final long[] sentNs = new long[REMEMBERED];
    private long sequence;
    private long heardSequence;
    private long heardNs;
    private long roundTripNs = UNKNOWN;
    private long late;

    BeatClock(long beatNs, long nowNs) {
        this.beatNs = beatNs;
        this.heardNs = nowNs;
    }

    /** Changes the expected heartbeat interval. */
    void become(long nextBeatNs) {
        beatNs = nextBeatNs;
    }

    /** Returns the next heartbeat to send. */
    Frame.Beat next(boolean ready, long tick, long expected, byte[] payload, long nowNs) {
        sequence++;
        sentNs[place(sequence)] = nowNs;
        long ageUs = Math.min(Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMicros(nowNs - heardNs));
        return new Frame.Beat(ready, sequence, heardSequence, (int) ageUs, tick, expected, payload);
    }

    /** Processes a received heartbeat. @return the send time of our latest heartbeat that the peer has received, or {@link Long#MIN_VALUE} if unknown @throws LinkProtocolException if it is out of sequence or echoes a heartbeat that was never sent */
    long heard(Frame.Beat beat, long nowNs) throws LinkProtocolException {
        if (beat.sequence() != heardSequence + 1) {
            throw new LinkProtocolException("heartbeat " + beat.sequence() + " after " + heardSequence);
        }
        if (beat.echo() < 0 || beat.echo() > sequence || beat.echoAgeUs() < 0) {
            throw new LinkProtocolException("echo of heartbeat " + beat.echo() + ", but the last one sent is " + sequence);
        }
        if (nowNs - heardNs > 2 * beatNs) {
            late++;
        }
        heardSequence = beat.sequence();
        heardNs = nowNs;
        if (beat.echo() == 0 || sequence - beat.echo() >= REMEMBERED) {
            return Long.MIN_VALUE;
        }
        long echoed = sentNs[place(beat.echo())];
        measured(nowNs - echoed - TimeUnit.MICROSECONDS.toNanos(beat.echoAgeUs()));
        return echoed;
    }

    private static int place(long sequence) {
        return (int) (sequence % REMEMBERED);
    }

    private void measured(long sampleNs) {
        long sample = Math.max(0, sampleNs);
        roundTripNs =
                roundTripNs == UNKNOWN ? sample : roundTripNs + (sample - roundTripNs) / SMOOTHING;
    }

    /** Returns the smoothed round-trip time, or -1 before the first sample. */
    long roundTripNs() {
        return roundTripNs;
    }

    /** Returns the number of heartbeats that arrived more than one interval late, because of retransmission or delay. */
    long late() {
        return late;
    }
}
