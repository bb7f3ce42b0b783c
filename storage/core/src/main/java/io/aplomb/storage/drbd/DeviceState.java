package io.aplomb.storage.drbd;

import java.util.HashMap;
import java.util.Map;

/**
 * The state of a DRBD device, as one node's kernel sees it. Immutable.
 *
 * @param suspended whether I/O waits for the fence handler
 * @param outOfSyncBytes the amount that a resynchronization has to copy
 */
public record DeviceState(
        Role role,
        Disk disk,
        Link link,
        Disk peerDisk,
        boolean suspended,
        long sizeBytes,
        long outOfSyncBytes) {
    /** The state of a device that is not configured. */
    public static final DeviceState DOWN =
            new DeviceState(Role.DOWN, Disk.NONE, Link.STANDALONE, Disk.UNKNOWN, false, 0, 0);

    private static final long KIB = 1024;

    /** Whether the device can be opened. */
    public enum Role {
        DOWN,
        SECONDARY,
        PRIMARY
    }

    /** The condition of a copy, as in drbdsetup(8). */
    public enum Disk {
        /** The disk is detached, or has failed. */
        NONE,
        /** A resynchronization has begun to overwrite it. */
        INCONSISTENT,
        OUTDATED,
        UNKNOWN,
        /** It is usable, but the peer may have newer data. */
        CONSISTENT,
        UP_TO_DATE;

        boolean isBehind() {
            return this == NONE || this == INCONSISTENT || this == OUTDATED;
        }
    }

    /** The connection to the peer. */
    public enum Link {
        /** DRBD does not try to connect. */
        STANDALONE,
        CONNECTING,
        CONNECTED,
        SYNC_SOURCE,
        SYNC_TARGET
    }

    /** Parses what {@code drbdsetup events2 --now --statistics} prints for a resource. */
    public static DeviceState parse(String events) {
        Map<String, String> fields = new HashMap<>();
        for (String line : events.lines().toList()) {
            String[] tokens = line.split(" ", -1);
            for (int i = 2; i < tokens.length; i++) {
                String[] pair = tokens[i].split(":", 2);
                fields.put(tokens[1] + " " + pair[0], pair[pair.length - 1]);
            }
        }
        if (!fields.containsKey("resource role")) {
            return DOWN;
        }
        return new DeviceState(
                "Primary".equals(fields.get("resource role")) ? Role.PRIMARY : Role.SECONDARY,
                disk(fields.getOrDefault("device disk", "Diskless")),
                link(
                        fields.getOrDefault("connection connection", "StandAlone"),
                        fields.getOrDefault("peer-device replication", "Off")),
                disk(fields.getOrDefault("peer-device peer-disk", "DUnknown")),
                !fields.getOrDefault("resource suspended", "no").equals("no"),
                KIB * Long.parseLong(fields.getOrDefault("device size", "0")),
                KIB * Long.parseLong(fields.getOrDefault("peer-device out-of-sync", "0")));
    }

    private static Disk disk(String word) {
        return switch (word) {
            case "Diskless", "Failed", "Detaching" -> Disk.NONE;
            case "Inconsistent" -> Disk.INCONSISTENT;
            case "Outdated" -> Disk.OUTDATED;
            case "Consistent" -> Disk.CONSISTENT;
            case "UpToDate" -> Disk.UP_TO_DATE;
            default -> Disk.UNKNOWN;
        };
    }

    private static Link link(String connection, String replication) {
        return switch (replication) {
            case "Established", "VerifyS", "VerifyT" -> Link.CONNECTED;
            case "StartingSyncS", "WFBitMapS", "SyncSource", "PausedSyncS", "Ahead" ->
                    Link.SYNC_SOURCE;
            case "StartingSyncT",
                    "WFBitMapT",
                    "WFSyncUUID",
                    "SyncTarget",
                    "PausedSyncT",
                    "Behind" ->
                    Link.SYNC_TARGET;
            default -> connection.equals("StandAlone") ? Link.STANDALONE : Link.CONNECTING;
        };
    }

    public boolean isPrimary() {
        return role == Role.PRIMARY;
    }

    public boolean isConnected() {
        return link == Link.CONNECTED || isSyncing();
    }

    public boolean isSyncing() {
        return link == Link.SYNC_SOURCE || link == Link.SYNC_TARGET;
    }

    /** Returns whether both copies are equal, and receive every write. */
    public boolean isInSync() {
        return link == Link.CONNECTED && disk == Disk.UP_TO_DATE && peerDisk == Disk.UP_TO_DATE;
    }

    DeviceState withoutProgress() {
        return new DeviceState(role, disk, link, peerDisk, suspended, sizeBytes, 0);
    }
}
