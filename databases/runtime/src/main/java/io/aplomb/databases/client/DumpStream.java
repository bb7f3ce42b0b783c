package io.aplomb.databases.client;

import io.aplomb.databases.dump.DumpFilter;
import io.aplomb.databases.dump.DumpSummary;
import io.aplomb.databases.model.Engine;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** The SQL of a dump, from a file or from a program that prints it. Not thread-safe. */
final class DumpStream implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int MAGIC_BYTES = 8;

    /** The beginnings of zip, xz, Zstandard and bzip2. */
    private static final List<String> OTHER_FORMATS =
            List.of("PK\3\4", "\3757zXZ", "(\265/\375", "BZh");

    private final InputStream origin;
    private final Optional<ClientProcess> program;

    private DumpStream(InputStream origin, Optional<ClientProcess> program) {
        this.origin = origin;
        this.program = program;
    }

    /** Starts a program that prints a dump. */
    static DumpStream of(ClientCommand command) throws IOException {
        ClientProcess program = ClientProcess.start(command);
        program.input().close();
        return new DumpStream(program.output(), Optional.of(program));
    }

    /** Opens a file with SQL or with an archive of pg_dump, which may be compressed with gzip. */
    static DumpStream of(Path path, SqlClient client) throws IOException {
        if (!Files.isRegularFile(path)) {
            throw new IOException(
                    Files.isDirectory(path)
                            ? "%s is a directory; make the dump with: pg_dump --format=custom"
                                    .formatted(path)
                            : "there is no file %s; name a dump, or the URL of a database"
                                    .formatted(path));
        }
        InputStream in = new BufferedInputStream(Files.newInputStream(path), BUFFER_BYTES);
        try {
            if (magic(in).startsWith("\37\213")) {
                in = new BufferedInputStream(new GZIPInputStream(in, BUFFER_BYTES), BUFFER_BYTES);
            }
            String magic = magic(in);
            if (OTHER_FORMATS.stream().anyMatch(magic::startsWith)) {
                throw new IOException(
                        "%s is compressed, but not with gzip; unpack it first".formatted(path));
            } else if (!magic.startsWith("PGDMP") && !magic.startsWith("toc.dat")) {
                return new DumpStream(in, Optional.empty());
            } else if (client instanceof PostgresqlClient postgresql) {
                ClientProcess program = ClientProcess.start(postgresql.unpack());
                program.feed(in);
                return new DumpStream(in, Optional.of(program));
            }
            throw new IOException(
                    "this is a dump of PostgreSQL, which MariaDB and MySQL cannot load");
        } catch (IOException failed) {
            in.close();
            throw failed;
        }
    }

    private static String magic(InputStream in) throws IOException {
        in.mark(MAGIC_BYTES);
        byte[] first = in.readNBytes(MAGIC_BYTES);
        in.reset();
        return new String(first, StandardCharsets.ISO_8859_1);
    }

    /** Passes the SQL through a {@link DumpFilter}. */
    DumpSummary copy(Engine engine, OutputStream out) throws IOException, InterruptedException {
        try {
            DumpSummary summary =
                    DumpFilter.copy(engine, program.map(ClientProcess::output).orElse(origin), out);
            if (program.isPresent()) {
                program.get().requireSuccess();
            }
            return summary;
        } catch (IOException failed) {
            throw program.isPresent() ? program.get().cause(failed) : failed;
        }
    }

    @Override
    public void close() throws IOException {
        program.ifPresent(ClientProcess::close);
        origin.close();
    }
}
