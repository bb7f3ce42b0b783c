package io.aplomb.cache.policy;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.cache.rules.Lifetime;
import io.aplomb.cache.rules.Storability;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpDate;
import io.aplomb.http.HttpHead;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The variables of one fetch, which the state machine and its policy share; VCL's {@code bereq} and
 * {@code beresp}. Confined to one event loop.
 */
public final class BackendFetch {
    /** The reason for a fetch. */
    public enum Kind {
        /** A client waits for a response that may be stored. */
        MISS,
        /** No client waits; the response replaces a stale object. */
        BACKGROUND,
        /** The response is for one client only. */
        PASS
    }

    public final Kind kind;

    /**
     * The request: a copy of the client's. Except for a pass, it is a GET, and has the conditions
     * of the stale object instead of the client's conditions and range.
     */
    public final HttpHead request;

    /** The response, in {@code response} and {@code error}. After a 304 it is the updated head. */
    public final HttpHead response;

    /** A copy of the client's connection details, the clock, and the server once it is chosen. */
    public final SampleContext context;

    public final Invalidator cache;

    /** Set by the policy: the balancer's backend to use, or null for the one its rules chose. */
    public @Nullable String backend;

    /** Set by the policy: the time to wait for a connection, or -1 for the backend's timeout. */
    public long connectTimeoutMs = -1;

    /** Set by the policy: the time to wait for the head, or -1 for the backend's timeout. */
    public long firstByteTimeoutMs = -1;

    /**
     * Set by the policy: the time to wait for more of the body, or -1 for the backend's timeout.
     */
    public long betweenBytesTimeoutMs = -1;

    /** Set by the policy: whether the client's request body is sent. Initially true for a pass. */
    public boolean sendsBody;

    /**
     * Set by the policy in {@code response} and {@code error}. Initially only the origin is set.
     */
    public Lifetime lifetime = new Lifetime(0, 0, 0, 0, 0);

    /**
     * Set by the policy: the reason not to store the response, or null. With a reason, a mark is
     * stored for {@link #lifetime}, and requests that find it fetch without waiting (hit-for-miss).
     */
    public @Nullable String uncacheable;

    /**
     * Set by the policy: whether a stored response stays if this one is not storable, because that
     * may be due to the request. Otherwise a mark replaces it.
     */
    public boolean keepsStored;

    /** Set by the policy: whether clients get the body while it arrives, or once it is complete. */
    public boolean stream = true;

    /** Set by the policy: whether the body contains ESI markup. */
    public boolean esi;

    /** Set by the policy: whether a body without a content coding is compressed for storage. */
    public boolean gzip;

    /** Set by the policy: whether a gzip body is decompressed for storage. */
    public boolean gunzip;

    /** Set by the policy: the filters that replace the three flags above, or null. */
    public @Nullable List<String> filters;

    /** Set by the policy: the tags by which the object can be purged. */
    public Set<String> tags = Set.of();

    /**
     * Set by the policy if its edits of {@link #response} are only for the stored copy: the
     * unedited head. The client that caused the fetch gets this one, and a later 304 updates it.
     */
    public @Nullable HttpHead unedited;

    /**
     * Set by the policy: whether Accept-Encoding is compared by meaning; see {@link
     * io.aplomb.cache.rules.Variant#of}.
     */
    public boolean variesByCoding;

    /** Set by the policy: whether the response is stored as if it had no Vary. */
    public boolean ignoresVary;

    /** Set by the policy: the name of another store that gets the response, or null. */
    public @Nullable String storage;

    /**
     * Applies the balancer's response rules up to {@code cache-store} to {@link #response}, and
     * returns the name in that rule, or null if none applies.
     */
    public Supplier<@Nullable String> storeRules = () -> null;

    /** Set by the policy in {@code error}. */
    public byte @Nullable [] syntheticBody;

    /** Set by the policy: the URL by which operators find the object, if it is not in the key. */
    public String url = "";

    /** Set by the policy: the statuses that a stale object may replace. */
    public IntPredicate isError = Storability::isServerError;

    /** Receives the messages of the policy, for {@code aplomb cache log}. */
    public Consumer<String> log = _ -> {};

    public int retries;

    /** Whether the server confirmed the stale object with a 304. */
    public boolean revalidated;

    public BackendFetch(
            Kind kind,
            HttpHead request,
            HttpHead response,
            SampleContext context,
            Invalidator cache) {
        this.kind = kind;
        this.request = request;
        this.response = response;
        this.context = context;
        this.cache = cache;
        this.sendsBody = kind == Kind.PASS;
    }

    /** Gives a response without Date the time of its arrival (RFC 9110 section 6.6.1). */
    public void addMissingDate() {
        if (!response.contains(FieldName.DATE)) {
            response.add(FieldName.DATE, HttpDate.imfFixdate(nowMs() / 1000));
        }
    }

    /** Returns the time in milliseconds since the epoch. */
    public long nowMs() {
        return context.wallClockUs() / 1000;
    }
}
