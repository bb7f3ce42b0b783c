package io.aplomb.vip.node;

import io.aplomb.base.net.HostAddress;
import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.FrameSocket;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.AddressOptions;
import io.aplomb.vip.vrrp.router.Effect;
import io.aplomb.vip.vrrp.router.Event;
import io.aplomb.vip.vrrp.router.RouterConfig;
import io.aplomb.vip.vrrp.router.Timer;
import io.aplomb.vip.vrrp.router.VirtualRouter;
import io.aplomb.vip.vrrp.wire.AdvertWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warms up the takeover path at startup. The first run of that code costs several milliseconds for
 * class loading and linking of native calls, which would otherwise delay the first real failover.
 *
 * <p>It uses a separate state machine and an interface index that cannot exist, so the kernel
 * rejects every call. It sends nothing and changes nothing outside this process and its {@link
 * AddressCleanupProcess}.
 */
final class TakeoverWarmup {

    /** Interface indexes start at 1 (netdevice(7)). */
    static final int NO_LINK = 0;

    private static final Logger LOG = LoggerFactory.getLogger(TakeoverWarmup.class);

    /** Interface names cannot contain a colon. */
    private static final String NO_DEVICE = "no:device";

    private static final int LIFETIME_S = 3;
    private static final byte[] NO_MAC = new byte[6];

    private final OwnedNetworkState networkState;
    private final FrameSocket frames;

    TakeoverWarmup(OwnedNetworkState networkState, FrameSocket frames) {
        this.networkState = networkState;
        this.frames = frames;
    }

    /** Runs the warm-up. Call on the protocol thread before it holds any address. */
    void takeOver(RouterPlan.Planned planned, VrrpEffectExecutor effects) {
        decide(planned.config());
        RunningRouter router = new RunningRouter(planned);
        effects.apply(router, new Effect.AddAddresses(List.of(), true));
        effects.apply(router, new Effect.Announce(List.of(), 1));
        RoutePlan.of(planned.instance().routes(), null, Map.of(), HeldRoutes.PROTOCOL);
        exerciseKernelCalls(planned.config().v6());
    }

    /** Returns the effects of a state machine from startup to takeover. */
    static List<Effect> decide(RouterConfig configured) {
        RouterConfig config = configured.withTracked(List.of());
        VirtualRouter router = new VirtualRouter(config);
        IpAddress self = self(config.v6());
        List<Effect> effects = new ArrayList<>();
        effects.addAll(router.on(new Event.Startup(), 0));
        effects.addAll(router.on(new Event.LinkChanged(true), 0));
        effects.addAll(router.on(new Event.SourceChanged(self), 0));
        effects.addAll(router.on(new Event.TimerExpired(Timer.MASTER_DOWN), router.nextTimerNs()));
        for (Effect effect : effects) {
            if (effect instanceof Effect.SendAdvert(var advert, var _)) {
                AdvertWriter.write(advert, self, self, config.wire().sendChecksum());
            }
        }
        return effects;
    }

    /** Tries to add and announce an address on the nonexistent interface. */
    void exerciseKernelCalls(boolean v6) {
        hold(v6);
        announce(v6);
    }

    private void hold(boolean v6) {
        IpAddress ip = self(v6);
        HostAddress address = new HostAddress(ip, ip.widthBits());
        try {
            networkState
                    .addresses()
                    .add(NO_LINK, NO_DEVICE, address, AddressOptions.GLOBAL, LIFETIME_S);
        } catch (SystemCallException e) {
            LOG.debug("warm-up: {}", e.getMessage());
        } finally {
            networkState
                    .addresses()
                    .discardFailed(NO_LINK, NO_DEVICE, address, AddressOptions.GLOBAL);
        }
    }

    private void announce(boolean v6) {
        try {
            frames.announce(NO_LINK, self(v6), NO_MAC, VrrpEffectExecutor.forwardsV6(NO_DEVICE));
        } catch (SystemCallException e) {
            LOG.debug("warm-up: {}", e.getMessage());
        }
    }

    private static IpAddress self(boolean v6) {
        return v6 ? IpAddress.LOOPBACK_V6 : IpAddress.LOOPBACK_V4;
    }
}
