package io.aplomb.vip.report;

import io.aplomb.vip.vrrp.wire.DiscardReason;

/** Categories of discarded adverts in keepalived's statistics. */
enum PacketErrors {
    LENGTH(
            "packet_len_err",
            DiscardReason.TRUNCATED,
            DiscardReason.TRAILING,
            DiscardReason.CHECKSUM),
    TTL("ip_ttl_err", DiscardReason.HOP_LIMIT, DiscardReason.PEER_HOP_LIMIT),
    INVALID_TYPE("invalid_type_rcvd", DiscardReason.TYPE, DiscardReason.VERSION),
    INTERVAL("advert_interval_err", DiscardReason.INTERVAL_MISMATCH, DiscardReason.INTERVAL_ZERO),
    ADDRESS_LIST(
            "addr_list_err",
            DiscardReason.ADDRESS_COUNT,
            DiscardReason.ADDRESS_LIST,
            DiscardReason.NO_ADDRESSES,
            DiscardReason.FIRST_NOT_LINK_LOCAL),
    AUTHENTICATION_INVALID("invalid_authtype", DiscardReason.AUTHENTICATION_UNKNOWN),
    AUTHENTICATION_MISMATCH("authtype_mismatch", DiscardReason.AUTHENTICATION_MISMATCH),
    AUTHENTICATION_FAILURE("auth_failure", DiscardReason.AUTHENTICATION_FAILED);

    private final String jsonName;
    private final DiscardReason[] reasons;

    PacketErrors(String jsonName, DiscardReason... reasons) {
        this.jsonName = jsonName;
        this.reasons = reasons;
    }

    /** Returns the key in keepalived's JSON. */
    String jsonName() {
        return jsonName;
    }

    long of(RouterReport router) {
        return router.discarded(reasons);
    }
}
