package io.aplomb.cache.policy;

import io.aplomb.cache.rules.Lifetime;
import io.aplomb.cache.rules.StoredHead;

/** A stored response as a policy sees it; VCL's {@code obj}. Thread-safe. */
public interface ObjectView {
    StoredHead head();

    Lifetime lifetime();

    /** Returns the number of requests that found this object in the cache. */
    long hits();

    /**
     * Returns the length of the body after gunzip, as its trailer states it, or -1 if the body is
     * incomplete or the trailer may have wrapped around. Meaningful only for a gzip body.
     */
    long gunzippedBytes();

    /** Returns whether the body contains ESI markup to process on delivery. */
    boolean isEsi();
}
