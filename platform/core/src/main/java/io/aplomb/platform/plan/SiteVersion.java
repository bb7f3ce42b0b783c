package io.aplomb.platform.plan;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.platform.plan.proto.HistoryProto;
import java.util.HashMap;
import java.util.Map;

/**
 * What one of two sites has applied, and what it knows of the active site. Immutable.
 *
 * @param wanted the {@link AppliedFile#version} of the active site; empty if it is unknown
 * @param changedMs when the active site last applied that version, in milliseconds since the epoch
 * @param failure why the standby site has not followed that change, or empty
 */
public record SiteVersion(AppliedFile applied, String wanted, long changedMs, String failure) {
    /** The value of a site that is not linked. */
    public static final SiteVersion NONE = new SiteVersion(AppliedFile.NONE, "", 0, "");

    /** Returns the value of an active site that has just made a change. */
    public static SiteVersion ofActive(AppliedFile applied, long nowMs) {
        return new SiteVersion(applied, applied.version(), nowMs, "");
    }

    /** Returns whether the site is known to lack the active site's file or releases. */
    public boolean isBehind() {
        return !wanted.isEmpty() && !wanted.equals(applied.version());
    }

    /** Returns a copy that knows of a change at the active site. A new change ends the failure. */
    public SiteVersion wanting(String version, long atMs) {
        return wanted.equals(version) && changedMs == atMs
                ? this
                : new SiteVersion(applied, version, atMs, "");
    }

    /** Returns a copy for a standby site that has applied a file. */
    public SiteVersion with(AppliedFile file) {
        return new SiteVersion(
                file, wanted, changedMs, file.equals(AppliedFile.NONE) ? failure : "");
    }

    /**
     * Returns a copy with the reason why a change has not been followed, unless a later one is
     * known.
     */
    public SiteVersion failed(long ofChangeMs, String reason) {
        return changedMs == ofChangeMs ? new SiteVersion(applied, wanted, changedMs, reason) : this;
    }

    ByteString encode() {
        HistoryProto.SiteVersion.Builder out =
                HistoryProto.SiteVersion.newBuilder()
                        .setBundle(applied.bundle())
                        .setAuthor(applied.author())
                        .addAllConfirmed(applied.confirmed())
                        .putAllCommits(applied.commits())
                        .setWanted(wanted)
                        .setChangedMs(changedMs)
                        .setFailure(failure);
        applied.rollbacks()
                .forEach((name, origin) -> out.putRollbacks(name, History.write(origin)));
        return out.build().toByteString();
    }

    static SiteVersion decode(ByteString bytes) throws InvalidProtocolBufferException {
        HistoryProto.SiteVersion stored = HistoryProto.SiteVersion.parseFrom(bytes);
        Map<String, Origin> rollbacks = new HashMap<>();
        stored.getRollbacksMap()
                .forEach((name, origin) -> rollbacks.put(name, History.read(origin)));
        return new SiteVersion(
                new AppliedFile(
                        stored.getBundle(),
                        stored.getAuthor(),
                        stored.getConfirmedList(),
                        stored.getCommitsMap(),
                        rollbacks),
                stored.getWanted(),
                stored.getChangedMs(),
                stored.getFailure());
    }
}
