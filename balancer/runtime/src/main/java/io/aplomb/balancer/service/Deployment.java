package io.aplomb.balancer.service;

import io.aplomb.balancer.observability.log.DatagramPort;
import io.aplomb.balancer.service.cli.ProxyProgram.Setup;
import io.aplomb.balancer.tls.PrivilegedFileSet;
import java.util.List;

/**
 * Everything that starts a data plane process on one configuration, apart from its sockets. A
 * restart uses it instead of the files on disk, which may have been edited since.
 *
 * @param files the files that the supervisor has read
 * @param startsAsRoot whether the process may load the configuration before it changes its user,
 *     because that user cannot influence any file that is involved
 * @param descriptorLimit the limit on open files, which only root can raise
 * @param datagramPorts the UDP addresses, which may need root too
 */
record Deployment(
        Setup setup,
        DataPlane.Kind kind,
        PrivilegedFileSet files,
        Confinement confinement,
        boolean startsAsRoot,
        long descriptorLimit,
        List<DatagramPort> datagramPorts) {

    Deployment with(PrivilegedFileSet other, boolean asRoot) {
        return new Deployment(
                setup, kind, other, confinement, asRoot, descriptorLimit, datagramPorts);
    }
}
