package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.keyword.KeywordCheck;
import io.aplomb.balancer.haproxy.keyword.KeywordTable;
import io.aplomb.balancer.haproxy.syntax.ConfigReader;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.balancer.haproxy.syntax.ConfigTree;
import io.aplomb.balancer.haproxy.syntax.ReadOptions;
import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.haproxy.syntax.Statement;
import io.aplomb.balancer.model.ServersFile;
import io.aplomb.base.Bytes;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reader for {@code servers-file PATH} and the {@code server} lines in that file. */
final class ServersFileReader {
    private final LoadContext load;
    private final BackendDirectives servers;

    ServersFileReader(LoadContext load, BackendDirectives servers) {
        this.load = load;
        this.servers = servers;
    }

    /** A line, normalized to single spaces, and its server. */
    record ServerLine(String line, ServerDraft server) {}

    void directive(Line line, ProxyDraft proxy) throws InvalidLineException {
        ConfigToken token = line.take("the path of a file of server lines");
        BackendDraft backend = proxy.backend;
        if (backend.serversFile != null) {
            throw line.error(token, "a backend has one 'servers-file'", "put all lines into one");
        }
        String path = load.paths().resolved(null, token.text());
        backend.serversFileDefaults = backend.defaultServer.copy();
        Map<String, String> lines = new HashMap<>();
        for (ServerLine each :
                read(path, text(load.paths().bytes(line, token)), backend.serversFileDefaults)) {
            backend.servers.add(each.server());
            lines.put(each.server().name, each.line());
        }
        backend.serversFile = new ServersFile(path, lines);
    }

    /** Returns the bytes as a byte string, the form in which configurations are parsed. */
    static String text(Bytes bytes) {
        return new String(bytes.toArray(), StandardCharsets.ISO_8859_1);
    }

    /** Parses the file's text and reports errors to the diagnostics. */
    List<ServerLine> read(String path, String text, ServerDraft defaults) {
        Diagnostics diagnostics = load.diagnostics();
        List<ConfigSource> sources =
                List.of(
                        new ConfigSource("", "backend servers-file\n"),
                        new ConfigSource(path, text));
        ConfigTree tree = ConfigReader.read(sources, ReadOptions.of(Map.of()), diagnostics);
        List<Section> sections =
                KeywordCheck.check(tree, KeywordTable.standard(), diagnostics).sections();
        sections.stream().skip(1).forEach(section -> misplaced(section.keyword()));
        List<ServerLine> listed = new ArrayList<>();
        for (Statement statement : sections.getFirst().statements()) {
            Line line = new Line(statement, diagnostics);
            try {
                if (line.takeIf("server")) {
                    listed.add(
                            new ServerLine(
                                    statement.toString(), servers.readServer(line, defaults)));
                } else {
                    misplaced(statement.keyword());
                }
            } catch (InvalidLineException invalid) {
                Optional.ofNullable(invalid.diagnostic()).ifPresent(diagnostics::add);
            }
        }
        return listed;
    }

    private void misplaced(ConfigToken token) {
        new Findings(load.diagnostics())
                .error(
                        token,
                        "a servers-file has 'server' lines only",
                        "write: server NAME ADDRESS:PORT");
    }
}
