package io.aplomb.daemon.capability;

import io.aplomb.databases.node.Databases;
import io.aplomb.doctor.facts.FileCheck;
import io.aplomb.sites.node.SitePlatform;
import io.aplomb.sites.node.Sites;
import io.aplomb.storage.backup.node.Backups;
import io.aplomb.storage.drbd.node.DrbdVolumes;
import io.aplomb.storage.mirror.node.Mirrors;
import io.aplomb.storage.volume.node.Volumes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** The list of the capabilities that run in the daemon. */
public final class Capabilities {
    private Capabilities() {}

    /**
     * Creates the services of all capabilities, in the order in which the daemon calls them.
     *
     * @param state the state directory
     * @param configuration the configuration directory
     */
    public static List<DaemonService> of(Path state, Path configuration) throws IOException {
        Databases databases = new Databases(state);
        Sites sites = new Sites(state);
        Backups backups = new Backups();
        List<DaemonService> above = above().toList();
        SitePlatform platform =
                above.stream()
                        .flatMap(service -> service.sitePlatform(sites).stream())
                        .findFirst()
                        .orElse(SitePlatform.NONE);
        Volumes volumes = new Volumes(state);
        List<DaemonService> below =
                List.of(
                        new FingerprintService(state, sites),
                        new AlertTestService(),
                        new AccessService(state),
                        new DatabaseService(databases, backups),
                        new VolumeService(volumes, new DrbdVolumes()),
                        new MirrorService(new Mirrors(state), sites),
                        new SiteService(sites, databases, platform),
                        new BackupService(backups, databases, volumes, configuration));
        return Stream.concat(below.stream(), above.stream()).toList();
    }

    /** Returns the {@linkplain DaemonService#fileChecks checks of files} for the doctor. */
    public static List<FileCheck> fileChecks() {
        return above().flatMap(each -> each.fileChecks().stream()).toList();
    }

    /** Returns the services of the modules that depend on the daemon, which it cannot name. */
    private static Stream<DaemonService> above() {
        return ServiceLoader.load(DaemonService.class).stream().map(ServiceLoader.Provider::get);
    }
}
