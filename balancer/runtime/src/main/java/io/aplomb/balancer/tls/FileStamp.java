package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.CertificateSearch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;

/**
 * By what a file is known to be another than before, behind whatever symbolic links.
 *
 * @param key the file's number on its disk, empty where it is not there
 */
record FileStamp(String key, FileTime modified, long sizeBytes) {

    static final FileStamp ABSENT = new FileStamp("", FileTime.fromMillis(0), 0);

    /** Of a file and of its companions. */
    static List<FileStamp> withCompanions(String name, CertificateSearch search) {
        Path file = Path.of(name);
        return List.of(
                StartupFiles.stamp(file),
                StartupFiles.stamp(CertificateFiles.keyBeside(file, search)),
                StartupFiles.stamp(Path.of(search.companion(name, CertificateSearch.Extra.OCSP))),
                StartupFiles.stamp(
                        Path.of(search.companion(name, CertificateSearch.Extra.ISSUER))));
    }

    static FileStamp of(Path file) {
        try {
            BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
            return new FileStamp(
                    String.valueOf(found.fileKey()), found.lastModifiedTime(), found.size());
        } catch (IOException notThere) {
            return ABSENT;
        }
    }
}
