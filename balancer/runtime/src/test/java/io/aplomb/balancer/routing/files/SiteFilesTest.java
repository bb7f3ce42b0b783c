package io.aplomb.balancer.routing.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.balancer.htaccess.Decision;
import io.aplomb.balancer.htaccess.DirectoryWalk;
import io.aplomb.balancer.htaccess.FileTree;
import io.aplomb.balancer.htaccess.Request;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteFilesTest {
    private static final Request REQUEST =
            new Request(
                    "GET", "GET /a HTTP/1.1", "/a", "", Map.of(), null, false, Request.Round.FIRST);

    @Test
    void withoutWaiting_changedRules_holdForTheNextRequest(@TempDir Path directory)
            throws Exception {
        String root = directory.toString();
        Function<FileTree, Decision> walk =
                files -> DirectoryWalk.decide(REQUEST, files, root, root, "/a");
        Files.writeString(directory.resolve("a"), "private");
        Path rules = Files.writeString(directory.resolve(".htaccess"), "Require all granted\n");

        assertThat(SiteFiles.withoutWaiting(root, walk)).as("an unknown file system").isNull();
        assertThat(walk.apply(new SiteFiles(root))).isInstanceOf(Decision.Proceed.class);
        Decision cached = SiteFiles.withoutWaiting(root, walk);
        assumeTrue(cached != null, "the kernel cannot read this directory without waiting");
        assertThat(cached).isInstanceOf(Decision.Proceed.class);

        Files.writeString(rules, "Require all denied\n#" + root);
        assertThat(SiteFiles.withoutWaiting(root, walk)).as("rules that are new").isNull();
        assertThat(walk.apply(new SiteFiles(root))).isInstanceOf(Decision.Refuse.class);
        assertThat(SiteFiles.withoutWaiting(root, walk)).isInstanceOf(Decision.Refuse.class);
    }

    /** The type of /proc is unknown, so it counts as a network file system. */
    @Test
    void withoutWaiting_linkToARemoteDirectory_concernsOnlyThePathsBelowIt(@TempDir Path directory)
            throws Exception {
        String root = directory.toString();
        Path link = Files.createSymbolicLink(directory.resolve("uploads"), Path.of("/proc"));
        Files.writeString(directory.resolve("uploads.txt"), "text");
        SiteFiles files = new SiteFiles(root);
        Function<FileTree, FileTree.Kind> local = tree -> tree.kind(root + "/uploads.txt");
        assertThat(local.apply(files)).isEqualTo(FileTree.Kind.FILE);
        assumeTrue(SiteFiles.withoutWaiting(root, local) != null, "the directory is not local");

        assertThat(files.kind(root + "/uploads")).isEqualTo(FileTree.Kind.DIRECTORY);
        assertThat(files.kind(root + "/uploads/sys")).isEqualTo(FileTree.Kind.DIRECTORY);
        assertThat(Lookup.isRemote(root, root + "/uploads/sys")).isTrue();
        assertThat(SiteFiles.withoutWaiting(root, local)).isEqualTo(FileTree.Kind.FILE);
        Files.delete(link);
    }
}
