package io.aplomb.balancer.expr.facts;

import org.jspecify.annotations.Nullable;

/** Parts of a request and its response, saved for logs and later rules. */
public interface Captures {

    /** Returns the request line as received, or null if none was read. */
    @Nullable String requestLine();

    /**
     * Returns the text in a request slot ({@code capture request header}), or null if it is empty.
     */
    @Nullable String request(int slot);

    /** Returns the text in a response slot, or null if it is empty. */
    @Nullable String response(int slot);

    /** Returns the number of request slots. */
    int requestSlots();

    /** Returns the number of response slots. */
    int responseSlots();

    /** Fills a request slot, truncating the text to the slot's length. */
    void captureRequest(int slot, String text);

    /** Fills a response slot, truncating the text to the slot's length. */
    void captureResponse(int slot, String text);
}
