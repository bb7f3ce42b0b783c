package io.aplomb.vip.report;

import io.aplomb.vip.vrrp.router.RouterCounter;

/** Formatter for {@code keepalived.stats}, which keepalived 2.2.7 writes on SIGUSR2. */
public final class KeepalivedStats {

    private KeepalivedStats() {}

    /** Returns the file's content. */
    public static String text(NodeReport node) {
        StringBuilder out = new StringBuilder();
        node.routers().forEach(router -> out.append(text(router)));
        return out.toString();
    }

    private static String text(RouterReport router) {
        return """
        VRRP Instance: %s
          Advertisements:
            Received: %d
            Sent: %d
          Became master: %d
          Released master: %d
          Packet Errors:
            Length: %d
            TTL: %d
            Invalid Type: %d
            Advertisement Interval: %d
            Address List: %d
          Authentication Errors:
            Invalid Type: %d
            Type Mismatch: %d
            Failure: %d
          Priority Zero:
            Received: %d
            Sent: %d
        """
                .formatted(
                        router.name(),
                        router.count(RouterCounter.ADVERTS_RECEIVED),
                        router.count(RouterCounter.ADVERTS_SENT),
                        router.count(RouterCounter.BECAME_MASTER),
                        router.count(RouterCounter.LEFT_MASTER),
                        PacketErrors.LENGTH.of(router),
                        PacketErrors.TTL.of(router),
                        PacketErrors.INVALID_TYPE.of(router),
                        PacketErrors.INTERVAL.of(router),
                        PacketErrors.ADDRESS_LIST.of(router),
                        PacketErrors.AUTHENTICATION_INVALID.of(router),
                        PacketErrors.AUTHENTICATION_MISMATCH.of(router),
                        PacketErrors.AUTHENTICATION_FAILURE.of(router),
                        router.count(RouterCounter.RESIGNATIONS_RECEIVED),
                        router.count(RouterCounter.RESIGNATIONS_SENT));
    }
}
