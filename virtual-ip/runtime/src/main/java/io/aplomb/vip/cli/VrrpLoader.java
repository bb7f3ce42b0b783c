package io.aplomb.vip.cli;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.base.Diagnostic;
import io.aplomb.base.Severity;
import io.aplomb.base.SourcePosition;
import io.aplomb.host.process.LocalHost;
import io.aplomb.vip.keepalived.LoadOptions;
import io.aplomb.vip.keepalived.compile.KeepalivedConfig;
import io.aplomb.vip.keepalived.compile.LoadResult;
import io.aplomb.vip.model.Instance;
import io.aplomb.vip.model.VrrpConfig;
import io.aplomb.vip.node.PreflightCheck;
import io.aplomb.vip.node.VrrpAdvice;
import io.aplomb.vip.virtualserver.Layer4Plan;
import io.aplomb.vip.vrrp.advice.Advice;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/** Loader for keepalived.conf, used at startup, for validation and on each reload. */
final class VrrpLoader {

    private final VrrpArguments arguments;
    private final boolean french;

    /**
     * Creates a loader.
     *
     * @param french whether advice is in French; errors are always in English
     */
    VrrpLoader(VrrpArguments arguments, boolean french) {
        this.arguments = arguments;
        this.french = french;
    }

    /**
     * Result of loading.
     *
     * @param config empty if it has errors or requires something that the kernel cannot do
     * @param layer4 the implementations of its virtual servers
     * @param findings the formatted diagnostics, in order
     */
    record Loaded(Optional<VrrpConfig> config, Layer4Plan layer4, List<Finding> findings) {
        Loaded {
            findings = List.copyOf(findings);
        }

        /** Returns whether the configuration is valid, with the diagnostics. */
        ActionOutcome outcome() {
            return new ActionOutcome(
                    config.isPresent(),
                    findings.stream().map(Finding::text).collect(Collectors.joining("\n")));
        }
    }

    /** Formatted diagnostic. */
    record Finding(Severity severity, String text) {

        /** Logs the diagnostic at the level that matches its severity. */
        void log(Logger log) {
            switch (severity) {
                case ERROR -> log.error("{}", text);
                case WARNING, ADVICE -> log.warn("{}", text);
                case NOTICE -> log.info("{}", text);
            }
        }
    }

    Loaded load() {
        return load(new KeepalivedDisk());
    }

    /** Loads the configuration with the content of one file replaced. */
    Loaded load(Path file, byte[] bytes) {
        String name =
                arguments.file().toAbsolutePath().equals(file)
                        ? arguments.file().toString()
                        : file.toString();
        return load(new KeepalivedDisk(Map.of(name, bytes)));
    }

    private Loaded load(KeepalivedDisk disk) {
        LoadOptions defaults = LoadOptions.forHost(LocalHost.name(), new SecureRandom().nextLong());
        LoadOptions options =
                new LoadOptions(
                        arguments.configId().orElse(defaults.configId()),
                        defaults.hostName(),
                        defaults.randomSeed());
        String file = arguments.file().toString();
        LoadResult result = KeepalivedConfig.load(file, disk, options);
        List<Finding> findings = new ArrayList<>();
        for (Diagnostic diagnostic : result.diagnostics()) {
            findings.add(new Finding(diagnostic.severity(), diagnostic.render()));
        }
        VrrpConfig config = result.config();
        if (config == null) {
            return new Loaded(Optional.empty(), Layer4Plan.EMPTY, findings);
        }
        Layer4Plan layer4 = layer4(config);
        layer4.refusals()
                .forEach(refusal -> findings.add(new Finding(Severity.ERROR, refusal.text())));
        layer4.warnings().forEach(text -> findings.add(new Finding(Severity.WARNING, text)));
        if (!layer4.refusals().isEmpty()) {
            return new Loaded(Optional.empty(), layer4, findings);
        }
        PreflightCheck.Result checked = PreflightCheck.of(config);
        VrrpConfig usable = checked.config();
        checked.findings()
                .forEach(each -> findings.add(new Finding(each.severity(), each.render())));
        VrrpAdvice.analyze(usable).forEach(advice -> findings.add(finding(usable, advice)));
        return new Loaded(Optional.of(usable), layer4, findings);
    }

    /** Plans the virtual servers, probing the kernel only if there are any. */
    Layer4Plan layer4(VrrpConfig config) {
        return config.virtualServers().isEmpty()
                ? Layer4Plan.EMPTY
                : Layer4Plan.of(
                        config.virtualServers(), Layer4Plan.engines(), arguments.lvsFallback());
    }

    private Finding finding(VrrpConfig config, Advice advice) {
        String text = french ? advice.french() : advice.english();
        Optional<SourcePosition> position =
                config.instance(advice.router()).map(Instance::position);
        if (position.isEmpty()) {
            return new Finding(advice.severity(), advice.severity().label() + ": " + text);
        }
        Diagnostic diagnostic =
                new Diagnostic(
                        advice.severity(), position.get(), advice.router() + ": " + text, null);
        return new Finding(advice.severity(), diagnostic.render());
    }
}
