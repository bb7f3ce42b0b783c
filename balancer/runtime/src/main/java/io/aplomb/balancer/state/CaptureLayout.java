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

    /** Characters each request slot keeps; not to be changed. */
    public int[] requestLengths() {
        return requestLengths;
    }

    /** Characters each response slot keeps; not to be changed. */
    public int[] responseLengths() {
        return responseLengths;
    }
}
