package io.aplomb.platform.apply;

import io.aplomb.cluster.cli.AdminCalls;
import io.aplomb.databases.admin.DatabaseAdmin;
import io.aplomb.host.control.BufferingCaller;
import io.aplomb.sites.model.Item;
import io.aplomb.sites.model.ItemSpec;
import io.aplomb.sites.node.SiteAdmin;
import io.aplomb.storage.backup.node.BackupAdmin;
import io.aplomb.storage.volume.node.VolumeAdmin;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Runs the {@link AdminContract} on the {@link FakeCluster}, through the encoding of {@link
 * AdminCalls}. {@code ApplySoak} runs it on a real cluster.
 */
class AdminContractTest {
    private final FakeCluster cluster = new FakeCluster("n1");

    private static <A> A remote(Class<A> type, A admin) {
        return AdminCalls.client(
                type,
                "program",
                arguments ->
                        BufferingCaller.run(
                                        caller ->
                                                AdminCalls.serve(
                                                        caller,
                                                        arguments.subList(1, arguments.size()),
                                                        type,
                                                        admin),
                                        arguments,
                                        Map.of())
                                .output());
    }

    @Test
    void databases_keepTheContract() throws Exception {
        cluster.secrets.add("database-password");
        AdminContract.databases(remote(DatabaseAdmin.class, cluster.databases()));
    }

    @Test
    void volumes_keepTheContract() throws Exception {
        AdminContract.volumes(remote(VolumeAdmin.class, cluster.volumes()));
    }

    @Test
    void backups_keepTheContract() throws Exception {
        AdminContract.backups(remote(BackupAdmin.class, cluster.backups()), "/backups");
    }

    @Test
    void sites_keepTheContract() throws Exception {
        SiteAdmin admin = remote(SiteAdmin.class, cluster.sites());
        ItemSpec directory =
                new ItemSpec(new Item(Item.Kind.DIRECTORY, "documents"), "r1:/srv/documents");
        admin.ensureLink("192.0.2.11");
        admin.ensure(directory, List.of());
        AdminContract.sites(
                admin, "192.0.2.11", directory, new Item(Item.Kind.SECRET, "database-password"));
    }
}
