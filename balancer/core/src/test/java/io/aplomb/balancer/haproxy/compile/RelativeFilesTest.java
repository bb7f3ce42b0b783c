package io.aplomb.balancer.haproxy.compile;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RelativeFilesTest {
    private final RelativeFiles files =
            new RelativeFiles(
                    new FileResolver() {
                        @Override
                        public Kind kind(String path) {
                            return path.equals("/été/clé") ? Kind.FILE : Kind.ABSENT;
                        }

                        @Override
                        public Content read(String path) {
                            return new Content.Unreadable("not read here");
                        }
                    });

    @Test
    void name_utf8ByteString_isFoundInUnicodeDirectory() {
        files.setBaseDirectory("/été");

        assertThat(files.kind("cl\303\251")).isEqualTo(FileResolver.Kind.FILE);
    }
}
