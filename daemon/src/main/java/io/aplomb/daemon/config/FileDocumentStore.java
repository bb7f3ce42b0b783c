package io.aplomb.daemon.config;

import io.aplomb.cluster.document.DocumentCodec;
import io.aplomb.cluster.document.DocumentCommand;
import io.aplomb.cluster.document.Documents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The store of a machine that is not in a cluster. The caller serializes changes. */
record FileDocumentStore(String self, Path file, AtomicWriter disk) implements DocumentStore {
    @Override
    public String id() {
        return "local";
    }

    @Override
    public boolean isShared() {
        return false;
    }

    @Override
    public List<String> members() {
        return List.of(self);
    }

    @Override
    public boolean isOnline(String machine) {
        return machine.equals(self);
    }

    @Override
    public Documents known() throws IOException {
        try {
            return Files.exists(file)
                    ? DocumentCodec.decode(Files.readAllBytes(file))
                    : Documents.EMPTY;
        } catch (IllegalArgumentException damaged) {
            throw new IOException(file + ": " + damaged.getMessage(), damaged);
        }
    }

    @Override
    public Documents latest() throws IOException {
        return known();
    }

    @Override
    public void submit(String document, DocumentCommand command) throws IOException {
        switch (known().apply(document, command)) {
            case Documents.Result.Accepted(Documents next) ->
                    disk.write(file, DocumentCodec.encode(next));
            case Documents.Result.Refused(String reason) -> throw new IOException(reason);
        }
    }
}
