package io.aplomb.cache.varnishd;

import io.aplomb.balancer.haproxy.compile.LoadResult;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.service.VclLoader;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.cache.vcl.syntax.SourceFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The service that loads a lone VCL file for a data plane, as {@code aplomb cache} does. */
public final class HostedVcl implements VclLoader {
    /** The port of the Debian and Red Hat packages, used without a {@code varnish.params} file. */
    private static final String DEFAULT_ADDRESS = ":6081";

    /** A comment by which the program names its listener. It overrides {@code varnish.params}. */
    private static final Pattern LISTENER = Pattern.compile("(?m)^# aplomb: -a (\\S+)$");

    @Override
    public LoadResult load(List<ConfigSource> files, Map<String, String> environment) {
        ConfigSource vcl = files.getFirst();
        Diagnostics diagnostics = new Diagnostics();
        try {
            Options options = Options.parse(arguments(files));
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

    private static List<String> arguments(List<ConfigSource> files) {
        ConfigSource vcl = files.getFirst();
        List<String> arguments =
                new ArrayList<>(
                        files.size() > 1
                                ? ParamsFile.argumentsOf(files.get(1).text())
                                : List.of("-a", DEFAULT_ADDRESS, "-f", vcl.name()));
        Matcher listener = LISTENER.matcher(vcl.text());
        if (listener.find()) {
            for (int at = arguments.indexOf("-a"); at >= 0; at = arguments.indexOf("-a")) {
                arguments.subList(at, Math.min(at + 2, arguments.size())).clear();
            }
            arguments.addAll(List.of("-a", listener.group(1)));
        }
        return arguments;
    }
}
