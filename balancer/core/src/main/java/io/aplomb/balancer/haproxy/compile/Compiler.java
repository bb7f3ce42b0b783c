package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.keyword.KeywordCheck;
import io.aplomb.balancer.haproxy.keyword.KeywordTable;
import io.aplomb.balancer.haproxy.syntax.ConfigTree;
import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.balancer.haproxy.syntax.Statement;
import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.Severity;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compiler for one configuration load: parses the sections into drafts, validates them together and
 * builds the model. Sections that others refer to by name are parsed first, so that their order in
 * the file does not matter.
 */
final class Compiler {

    private final Diagnostics diagnostics;
    private final LoadContext load;
    private final FileResolver files;
    private final Map<String, ProxyDraft> namedDefaults = new HashMap<>();
    private final Directives directives;

    Compiler(FileResolver files, LoadOptions options, Diagnostics diagnostics) {
        RelativeFiles relative = new RelativeFiles(files);
        this.diagnostics = diagnostics;
        this.files = files;
        this.load =
                new LoadContext(
                        new Paths(relative),
                        options,
                        diagnostics,
                        new Expressions(new FileSampleResources(relative), diagnostics),
                        new GlobalDraft(),
                        new SharedSections());
        load.global().verifyServers = options.verifiesServers();
        this.directives = new Directives(load);
    }

    /** Sets the environment variables that addresses may use. */
    Compiler in(Map<String, String> environment) {
        load.global().environment = environment;
        return this;
    }

    @Nullable ProxyConfig compile(ConfigTree tree) {
        ConfigTree effective = KeywordCheck.check(tree, KeywordTable.standard(), diagnostics);
        ChrootPaths.read(tree, load);
        return compileEffective(effective);
    }

    private @Nullable ProxyConfig compileEffective(ConfigTree tree) {
        tree.of(SectionKind.GLOBAL).forEach(this::readGlobal);
        if (load.options().maxConn() > 0) {
            load.global().maxConn = load.options().maxConn();
        }
        new SharedSectionReader(load, directives).read(tree);
        List<ProxyDraft> proxies = proxies(tree);
        new Validator(load, proxies).check();
        enforceZeroWarning(tree);
        if (diagnostics.hasErrors()) {
            return null;
        }
        if (load.options().startsWithUnknownNames()) {
            proxies.forEach(
                    proxy -> proxy.backend.servers.forEach(server -> server.naming.allowNone()));
        }
        ProxyConfig config =
                new Assembler(load)
                        .build(
                                proxies,
                                tree.environment(),
                                new RuntimeAdditionParser(load, files, namedDefaults, proxies));
        return diagnostics.hasErrors() ? null : config;
    }

    private void readGlobal(Section section) {
        section.statements().stream()
                .sorted(Comparator.comparingInt(ThreadGroups::readingOrder))
                .forEach(
                        each -> directives.read(section, each, directives.global(), load.global()));
    }

    private void enforceZeroWarning(ConfigTree tree) {
        int warnings = diagnostics.count(Severity.WARNING);
        if (load.global().zeroWarning && warnings > 0) {
            Section global = tree.of(SectionKind.GLOBAL).getFirst();
            diagnostics.error(
                    global.position(),
                    global.keyword().width(),
                    "'zero-warning' refuses a configuration with %d warnings".formatted(warnings));
        }
    }

    private List<ProxyDraft> proxies(ConfigTree tree) {
        IdentityHashMap<Section, ProxyDraft> defaults = new IdentityHashMap<>();
        InheritedRules inheritedRules = new InheritedRules(load);
        List<ProxyDraft> proxies = new ArrayList<>();
        for (Section section : tree.sections()) {
            if (!section.kind().inherits()) {
                continue;
            }
            Optional<ProxyDraft> parent = tree.defaultsFor(section).map(defaults::get);
            parent.ifPresent(inherited -> inheritedRules.check(section, inherited));
            ProxyDraft draft =
                    parent.map(inherited -> new ProxyDraft(section, inherited))
                            .orElseGet(() -> new ProxyDraft(section));
            load.expressions().enterSection(draft.acls);
            inlineBind(section, draft);
            read(section, directives.proxy(), draft);
            AcmeChallengeRule.add(load, directives, draft);
            draft.frontend.shareCertificates();
            if (section.kind() == SectionKind.DEFAULTS) {
                defaults.put(section, draft);
                namedDefaults.put(section.name(), draft);
            } else {
                proxies.add(draft);
            }
        }
        return proxies;
    }

    private void inlineBind(Section section, ProxyDraft draft) {
        List<ConfigToken> tokens = section.extraTokens();
        if (tokens.isEmpty() || !section.kind().hasFrontend()) {
            return;
        }
        Line line =
                new Line(tokens, Statement.Modifier.NONE, diagnostics)
                        .in(load.global().environment);
        try {
            directives.frontend().inlineBind(line, draft);
        } catch (InvalidLineException invalid) {
            directives.report(invalid);
        }
    }

    private <D> void read(Section section, Registry<D> registry, D draft) {
        for (Statement statement : section.statements()) {
            directives.read(section, statement, registry, draft);
        }
    }
}
