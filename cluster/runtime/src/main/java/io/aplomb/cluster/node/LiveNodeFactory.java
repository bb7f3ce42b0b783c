package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Membership;
import io.aplomb.cluster.watchdog.LeaseWatchdog;
import java.io.IOException;
import java.nio.file.Path;

/** Factory for real nodes. */
public final class LiveNodeFactory implements ClusterNodeFactory {
    private final NodeSettings settings;

    /** Creates a factory that starts nodes with the given settings. */
    public LiveNodeFactory(NodeSettings settings) {
        this.settings = settings;
    }

    @Override
    public ClusterNode start(Path stateDirectory) throws IOException {
        return new SupervisedNode(stateDirectory, settings);
    }

    @Override
    public boolean isDetached(Path stateDirectory) throws IOException {
        return LeaseWatchdog.hasSession(stateDirectory, settings.watchdog());
    }

    @Override
    public void recover(Path stateDirectory, Membership survivors) throws IOException {
        QuorumRecovery.recover(stateDirectory, settings, survivors);
    }
}
