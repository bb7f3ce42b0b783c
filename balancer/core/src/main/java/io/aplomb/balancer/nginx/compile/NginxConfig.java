package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.compile.HaproxyConfig;
import io.aplomb.balancer.haproxy.compile.LoadOptions;
import io.aplomb.balancer.haproxy.compile.LoadResult;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.haproxy.syntax.ConfigTree;
import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.balancer.nginx.NginxFiles;
import io.aplomb.balancer.nginx.keyword.DirectiveCheck;
import io.aplomb.balancer.nginx.syntax.ConfigReader;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Loads {@code nginx.conf}, or a piece of it as in {@code conf.d}: text to checked, immutable
 * model. The directives become sections of the proxy's own language, whose compiler knows the rest.
 * Stateless, for any thread.
 */
public final class NginxConfig {

    /** A block opens with a name and a brace, which no line of haproxy.cfg does. */
    private static final Pattern BLOCK =
            Pattern.compile(
                    "^[ \\t]*(?:events|http|stream|server|upstream[ \\t]+[^\\s{]+)\\s*\\{",
                    Pattern.MULTILINE);

    private NginxConfig() {}

    /**
     * Whether files are in this language: by the name of the first, {@code *nginx.conf}, or by what
     * is in it.
     */
    public static boolean isLanguageOf(List<ConfigSource> sources) {
        return sources.stream()
                .limit(1)
                .anyMatch(
                        source ->
                                source.name().endsWith("nginx.conf")
                                        || BLOCK.matcher(source.text()).find());
    }

    /**
     * Reads, compiles and checks the files as one configuration. Never throws for a bad text: every
     * error is in the result.
     *
     * @param files where the files that the configuration names are looked up
     */
    public static LoadResult load(
            List<ConfigSource> sources, NginxFiles files, LoadOptions options) {
        Diagnostics diagnostics = new Diagnostics();
        List<Directive> all = new ArrayList<>();
        ConfigReader reader = new ConfigReader(files, diagnostics);
        sources.forEach(source -> all.addAll(reader.read(source.name(), source.text())));
        List<Directive> effective = DirectiveCheck.check(all, diagnostics);
        String first = sources.getFirst().name();
        String folder = first.substring(0, first.lastIndexOf('/') + 1);
        List<Section> sections = sections(effective, folder, files, new Findings(diagnostics));
        if (diagnostics.hasErrors()) {
            return new LoadResult(null, diagnostics.all());
        }
        return HaproxyConfig.compile(
                new ConfigTree(sections, Map.of()),
                new GeneratedFiles(files),
                options,
                diagnostics);
    }

    /** What stands outside of all blocks may be a piece that {@code http} would include. */
    private static List<Section> sections(
            List<Directive> directives, String folder, NginxFiles files, Findings findings) {
        if (directives.isEmpty()) {
            return List.of();
        }
        Word first = directives.getFirst().name();
        SectionDraft global = new SectionDraft(SectionKind.GLOBAL, first, "");
        global.add(first, "h1-dialect", "rfc");
        findings.each(() -> HeadSizes.write(directives, global, findings));
        List<Directive> http = new ArrayList<>(directives);
        directives.stream()
                .filter(each -> each.is("http"))
                .forEach(each -> http.addAll(each.inside()));
        List<Section> sections =
                new ArrayList<>(
                        new HttpBlock(new Level(null, http), folder, files, global, findings)
                                .sections());
        Set<String> taken = Set.copyOf(sections.stream().map(Section::name).toList());
        for (Directive each : directives) {
            if (each.is("stream")) {
                sections.addAll(
                        new StreamBlock(new Level(null, each.inside()), findings).sections(taken));
            }
        }
        sections.addFirst(global.build());
        return sections;
    }
}
