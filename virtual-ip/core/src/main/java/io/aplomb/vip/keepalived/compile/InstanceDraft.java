package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Bytes;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.model.Instance;
import io.aplomb.vip.model.Transport;
import io.aplomb.vip.model.VirtualAddress;
import io.aplomb.vip.model.VirtualRoute;
import io.aplomb.vip.model.VirtualRule;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parsed {@code vrrp_instance} block. Nullable fields are null if not set. */
final class InstanceDraft implements TrackDraft.Owner, NotifyDraft.Owner {

    /** Default priority (RFC 9568 section 5.2.4). */
    static final int DEFAULT_PRIORITY = 100;

    final ConfigToken name;
    Instance.State state = Instance.State.BACKUP;
    @Nullable ConfigToken stateWord;
    @Nullable ConfigToken interfaceWord;
    @Nullable ConfigToken virtualRouterId;
    int routerId;
    int priority = DEFAULT_PRIORITY;
    @Nullable ConfigToken priorityWord;
    long advertIntervalNs = Line.SECOND_NS;
    @Nullable ConfigToken advertWord;
    @Nullable Integer version;
    @Nullable ConfigToken versionWord;
    boolean nativeV6;

    Instance.Authentication.@Nullable Type authType;
    @Nullable String authPassword;
    @Nullable ConfigToken authWord;

    final List<VirtualAddress> addresses = new ArrayList<>();
    final List<VirtualAddress> excluded = new ArrayList<>();
    final List<VirtualRoute> routes = new ArrayList<>();
    final List<VirtualRule> rules = new ArrayList<>();

    @Nullable ConfigToken sourceWord;
    @Nullable IpAddress source;
    boolean trackSource;
    @Nullable ConfigToken groupWord;
    @Nullable IpAddress group;
    @Nullable ConfigToken unicastWord;
    final List<Transport.Peer> peers = new ArrayList<>();
    int unicastTtl = 255;
    @Nullable Boolean checkUnicastSource;
    boolean peersHaveLimits;
    boolean unicastFaultNoPeer;

    boolean trackInterface = true;
    final TrackDraft tracking = new TrackDraft();
    final NotifyDraft notifications = new NotifyDraft();
    final GarpDraft garp = new GarpDraft();

    @Nullable ConfigToken nopreempt;
    long preemptDelayNs;
    @Nullable ConfigToken preemptDelayWord;
    @Nullable Integer downTimerAdverts;
    @Nullable Boolean lowerPriorityNoAdvert;
    @Nullable Boolean higherPrioritySendAdvert;
    @Nullable Boolean skipAddressCheck;
    @Nullable Boolean strict;
    @Nullable Boolean accept;
    boolean promoteSecondaries;

    @Nullable ConfigToken vmacWord;
    @Nullable String vmacName;
    @Nullable Bytes vmacAddress;
    @Nullable ConfigToken xmitBaseWord;

    InstanceDraft(ConfigToken name) {
        this.name = name;
    }

    @Override
    public TrackDraft tracking() {
        return tracking;
    }

    @Override
    public NotifyDraft notifications() {
        return notifications;
    }
}
