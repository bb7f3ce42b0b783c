package io.aplomb.cache.host;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import io.aplomb.balancer.haproxy.compile.VclCompiler;
import io.aplomb.balancer.model.CacheSection;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.cache.filter.VclFilters;
import io.aplomb.cache.vcl.BackendSpec;
import io.aplomb.cache.vcl.Parameters;
import io.aplomb.cache.vcl.VclProgram;
import io.aplomb.cache.vcl.syntax.SourceFile;
import org.jspecify.annotations.Nullable;

/** The service that compiles the VCL file of a {@code cache} section of {@code haproxy.cfg}. */
public final class SectionCompiler implements VclCompiler {
    @Override
    public CacheSection.@Nullable Program compile(
            String file, FileResolver files, Diagnostics diagnostics) {
        SectionHost host = new SectionHost(files);
        SourceFile source = host.source(file).orElse(null);
        if (source == null) {
            diagnostics.error(SourcePosition.ofFile(file), 0, "cannot be read");
            return null;
        }
        VclProgram program = VclProgram.load(source, host, diagnostics);
        return program == null
                ? null
                : new VclCache(program, new VclFilters(host::parameters), program::discard);
    }

    /** A host in which the balancer's configuration defines the listeners and the servers. */
    private static final class SectionHost extends ProcessHost {
        SectionHost(FileResolver files) {
            super(System.getenv(), files);
        }

        @Override
        public Parameters parameters() {
            return Parameters.DEFAULT;
        }

        @Override
        public String route(BackendSpec backend) {
            if (backend.host() != null || !backend.name().equals("default")) {
                throw new IllegalArgumentException(
                        "write 'backend default none;', and list the servers in the backend of haproxy.cfg");
            }
            return CHOSEN_BACKEND;
        }

        @Override
        public @Nullable VclProgram label(String name) {
            return null;
        }

        @Override
        public String identity() {
            return hostname();
        }

        @Override
        public @Nullable String endpoint(String listener) {
            return null;
        }

        @Override
        public boolean servesTls() {
            return true;
        }
    }
}
