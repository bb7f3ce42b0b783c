package io.aplomb.balancer.haproxy.compile;

import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;

/**
 * Handlers for a proxy's logging directives (manual 4.2 "log", "log-format" and related keywords).
 */
final class LogDirectives {

    private final LogLines lines;

    LogDirectives(LoadContext load) {
        this.lines = new LogLines(load);
    }

    void register(Registry<ProxyDraft> registry) {
        registry.onInvertible("log", this::log);
        registry.on(
                "log-format",
                (line, proxy) -> {
                    proxy.log.customFormat = format(line);
                    proxy.log.style = LogDraft.Style.CUSTOM;
                    proxy.log.chosenAt = line.keyword();
                });
        registry.on("error-log-format", (line, proxy) -> proxy.log.errorFormat = format(line));
        registry.on("log-format-sd", (line, proxy) -> proxy.log.structuredData = format(line));
        registry.on(
                "log-tag",
                (line, proxy) -> {
                    proxy.log.tag = line.text("a tag");
                    line.end();
                });
    }

    private void log(Line line, ProxyDraft proxy) throws InvalidLineException {
        if (line.isModified()) {
            line.end();
            proxy.log.useGlobal = false;
            proxy.log.targets.clear();
        } else if (line.takeIf("global")) {
            line.end();
            proxy.log.useGlobal = true;
        } else {
            proxy.log.targets.add(lines.target(line));
        }
    }

    private static ConfigToken format(Line line) throws InvalidLineException {
        ConfigToken token = line.take("a log format in quotes");
        if (line.hasNext()) {
            throw line.error(
                    line.take("nothing"),
                    "the log format ends before this word",
                    "put the whole format in quotes");
        }
        return token;
    }
}
