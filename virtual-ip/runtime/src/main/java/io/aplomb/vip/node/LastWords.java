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

/** Arranges for a virtual router's priority 0 advert (RFC 9568 section 6.4.3) to be sent to each destination if this process dies while the router is Master. Not thread-safe. */
final class LastWords implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(LastWords.class);

    private final AdvertPath path;
    private final ChecksumStyle checksum;
    private final List<Prepared> prepared = new ArrayList<>();
    private boolean master;
    private @Nullable Advert latest;
    private @Nullable Advert told;

    private record Prepared(IpAddress destination, LastWord word) {}

    private LastWords(AdvertPath path, ChecksumStyle checksum, boolean master) {
        this.path = path;
        this.checksum = checksum;
        this.master = master;
    }

    /** Starts one helper per destination. If that fails, the Backups fall back on their timeout. @param master whether the router is already Master */
    static LastWords open(AdvertPath path, ChecksumStyle checksum, boolean master) {
        LastWords words = new LastWords(path, checksum, master);
        for (IpAddress destination : path.destinations()) {
            try {
                words.prepared.add(new Prepared(destination, LastWord.to(path, destination)));
            } catch (SystemCallException refused) {
                LOG.warn("cannot prepare a resignation advert for {}: {}", destination, refused.getMessage());
            }
        }
        return words;
    }

    /** Records the advert that was last sent. */
    void sent(Advert advert) {
        latest = advert.resigns() ? null : advert;
        tell();
    }

    /** Records a state change. Called after the takeover itself, so that it does not delay it. */
    void entered(State state) {
        master = state == State.MASTER;
        tell();
    }

    private void tell() {
        Advert wanted = master ? latest : null;
        if (Objects.equals(wanted, told)) {
            return;
        }
        for (Prepared each : prepared) {
            if (wanted == null) {
                each.word().silence();
            } else {
                each.word().set(resignation(wanted, each.destination()));
            }
        }
        told = wanted;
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
    void ownerDied() {
        prepared.forEach(each -> each.word().ownerDied());
    }

    /** Waits until all helpers have exited. */
    void awaitEnd() {
        prepared.forEach(each -> each.word().awaitEnd());
    }

    /** Stops the helpers without sending anything. */
    @Override
    public void close() {
        prepared.forEach(each -> each.word().close());
    }
}
