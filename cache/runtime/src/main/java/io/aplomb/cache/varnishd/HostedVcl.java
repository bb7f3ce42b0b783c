package io.aplomb.cache.varnishd;

import io.aplomb.balancer.haproxy.compile.LoadResult;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.service.VclLoader;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.cache.vcl.syntax.SourceFile;
import java.util.List;
import java.util.Map;

/** The service that loads a lone VCL file for a data plane, as {@code aplomb cache} does. */
public final class HostedVcl implements VclLoader {
    /** The port of the Debian and Red Hat packages, used without a {@code varnish.params} file. */
    private static final String DEFAULT_ADDRESS = ":6081";

    @Override
    public LoadResult load(List<ConfigSource> files, Map<String, String> environment) {
        ConfigSource vcl = files.getFirst();
        Diagnostics diagnostics = new Diagnostics();
        try {
            Options options =
                    Options.parse(
                            files.size() > 1
                                    ? ParamsFile.argumentsOf(files.get(1).text())
                                    : List.of("-a", DEFAULT_ADDRESS, "-f", vcl.name()));
            Programs programs = new Programs(options, environment);
            String warnings =
                    programs.load(
                            "boot", new SourceFile(vcl.name(), vcl.text()), Programs.State.AUTO);
            programs.use("boot");
            if (!warnings.isEmpty()) {
                diagnostics.warning(SourcePosition.ofFile(vcl.name()), 0, warnings.strip());
            }
            String text =
                    BalancerText.of(options.listeners, programs.parameters(), programs.backends());
            Runnable onClose = programs.entry("boot").program()::discard;
            return new LoadResult(
                    CacheService.withPolicy(text, options, programs, onClose), diagnostics.all());
        } catch (CommandException refused) {
            diagnostics.error(SourcePosition.ofFile(vcl.name()), 0, refused.reason());
            return new LoadResult(null, diagnostics.all());
        }
    }
}
