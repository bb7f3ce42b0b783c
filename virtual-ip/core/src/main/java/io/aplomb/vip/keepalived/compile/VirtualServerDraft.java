package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.model.Script;
import io.aplomb.vip.model.VirtualServer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parsed {@code virtual_server} block. */
final class VirtualServerDraft {

    final ConfigToken at;
    final String name;

    /** Address or mark of the service, or null if a group defines them. */
    final VirtualServer.@Nullable Service service;

    final @Nullable ConfigToken groupName;

    VirtualServer.@Nullable Protocol protocol;
    VirtualServer.Scheduler scheduler = VirtualServer.Scheduler.WLC;
    boolean hashPort;
    boolean hashFallback;
    VirtualServer.@Nullable Forwarding forwarding;
    boolean onePacket;
    boolean persistent;
    long persistenceNs;
    @Nullable Integer persistenceBits;
    boolean v6Mark;
    @Nullable ConfigToken sorryWord;
    @Nullable IpAddress sorryAddress;
    int sorryPort;
    boolean sorryInhibit;
    VirtualServer.@Nullable Forwarding sorryForwarding;
    long quorum = 1;
    long hysteresis;
    @Nullable ConfigToken hysteresisWord;
    @Nullable Script quorumUp;
    @Nullable Script quorumDown;
    boolean omega;
    boolean suspendWithoutAddress;
    @Nullable Boolean mail;
    boolean inhibitOnFailure;
    @Nullable String virtualHost;
    final TimingDraft timing = new TimingDraft();
    final List<RealServerDraft> realServers = new ArrayList<>();

    VirtualServerDraft(
            ConfigToken at,
            String name,
            VirtualServer.@Nullable Service service,
            @Nullable ConfigToken groupName) {
        this.at = at;
        this.name = name;
        this.service = service;
        this.groupName = groupName;
    }
}
