package io.aplomb.balancer.state;

import io.aplomb.balancer.model.Captures;

/** The lengths of the capture slots of a frontend. Immutable. */
public final class CaptureLayout {

    private final int[] requestLengths;
    private final int[] responseLengths;

    CaptureLayout(Captures declared) {
        requestLengths = declared.request().stream().mapToInt(Captures.Slot::maxLength).toArray();
        responseLengths = declared.response().stream().mapToInt(Captures.Slot::maxLength).toArray();
    }

    /**
     * Returns the maximum characters of each request slot. The caller must not modify the array.
     */
    public int[] requestLengths() {
        return requestLengths;
    }

    /**
     * Returns the maximum characters of each response slot. The caller must not modify the array.
     */
    public int[] responseLengths() {
        return responseLengths;
    }
}
