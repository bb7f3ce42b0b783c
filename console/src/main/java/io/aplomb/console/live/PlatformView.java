package io.aplomb.console.live;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.verdict.PlatformVerdict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A {@link PlatformSnapshot} with the verdict on it, as the API returns it. Immutable. */
public record PlatformView(
        long atMs,
        String name,
        String self,
        @Nullable ClusterOverview cluster,
        List<MachineStatus> machines,
        PlatformVerdict verdict) {
    /** Returns the view of a snapshot. */
    public static PlatformView of(PlatformSnapshot snapshot) {
        return new PlatformView(
                snapshot.atMs(),
                snapshot.name(),
                snapshot.self(),
                snapshot.cluster(),
                snapshot.machines(),
                PlatformVerdict.of(snapshot));
    }
}
