package io.aplomb.cache.engine;

import io.aplomb.http.HttpHead;

/** Requests on behalf of another request, which must end before it does. Confined to its loop. */
public interface Subrequests {
    /**
     * Returns a GET with the target and fields of the parent, without conditions, range or body.
     */
    HttpHead copyOfRequest();

    /** Runs the policy on a request. The caller must close the result. */
    Subrequest start(HttpHead request);
}
