package io.aplomb.vip.node;

import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.SystemCallException;
import io.aplomb.vip.vrrp.router.State;
import io.aplomb.vip.vrrp.wire.Advert;
import io.aplomb.vip.vrrp.wire.AdvertWriter;
import io.aplomb.vip.vrrp.wire.ChecksumStyle;
import io.aplomb.vip.vrrp.wire.Vrrp;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Arranges for a virtual router's priority 0 advert (RFC 9568 section 6.4.3) to be sent to each
 * destination if this process dies while the router is Master. Not thread-safe.
 */
final class ResignOnCrash implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(ResignOnCrash.class);

    private final AdvertPath path;
    private final ChecksumStyle checksum;
    private final List<Prepared> prepared = new ArrayList<>();
    private boolean master;
    private @Nullable Advert latest;
    private @Nullable Advert armed;

    private record Prepared(IpAddress destination, CrashAdvertProcess process) {}

    private ResignOnCrash(AdvertPath path, ChecksumStyle checksum, boolean master) {
        this.path = path;
        this.checksum = checksum;
        this.master = master;
    }

    /**
     * Starts one helper per destination. If that fails, the Backups fall back on their timeout.
     *
     * @param master whether the router is already Master
     */
    static ResignOnCrash open(AdvertPath path, ChecksumStyle checksum, boolean master) {
        ResignOnCrash resign = new ResignOnCrash(path, checksum, master);
        for (IpAddress destination : path.destinations()) {
            try {
                resign.prepared.add(
                        new Prepared(destination, CrashAdvertProcess.to(path, destination)));
            } catch (SystemCallException e) {
                LOG.warn(
                        "cannot prepare a resignation advert for {}: {}",
                        destination,
                        e.getMessage());
            }
        }
        return resign;
    }

    /** Records the advert that was last sent. */
    void sent(Advert advert) {
        latest = advert.resigns() ? null : advert;
        updateHelpers();
    }

    /** Records a state change. Called after the takeover itself, so that it does not delay it. */
    void entered(State state) {
        master = state == State.MASTER;
        updateHelpers();
    }

    private void updateHelpers() {
        Advert wanted = master ? latest : null;
        if (Objects.equals(wanted, armed)) {
            return;
        }
        for (Prepared each : prepared) {
            if (wanted == null) {
                each.process().clear();
            } else {
                each.process().set(resignation(wanted, each.destination()));
            }
        }
        armed = wanted;
    }

    private byte[] resignation(Advert of, IpAddress destination) {
        Advert resigning =
                new Advert(
                        of.version(),
                        of.vrid(),
                        Vrrp.PRIORITY_RESIGN,
                        of.interval(),
                        of.authentication(),
                        of.addresses());
        return AdvertWriter.write(resigning, path.source(), destination, checksum);
    }

    /** Closes the pipes, as the kernel does when this process dies. */
    void closePipes() {
        prepared.forEach(each -> each.process().closePipe());
    }

    /** Waits until all helpers have exited. */
    void awaitExit() {
        prepared.forEach(each -> each.process().awaitExit());
    }

    /** Stops the helpers without sending anything. */
    @Override
    public void close() {
        prepared.forEach(each -> each.process().close());
    }
}
