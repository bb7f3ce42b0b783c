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
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reader for {@code servers-file PATH} and the {@code server} lines in that file. */
final class ServersFileReader {
    private final Load load;
    private final BackendDirectives servers;

    ServersFileReader(Load load, BackendDirectives servers) {
        this.load = load;
        this.servers = servers;
    }

    /** A line, normalized to single spaces, and its server. */
    record Listed(String line, ServerDraft server) {}

    void directive(Line line, ProxyDraft proxy) throws Refusal {
        Word word = line.take("the path of a file of server lines");
        BackendDraft backend = proxy.backend;
        if (backend.serversFile != null) {
            throw line.error(word, "a backend has one 'servers-file'", "put all lines into one");
        }
        String path = load.paths().resolved(null, word.text());
        backend.defaultOfFile = backend.defaultServer.copy();
        Map<String, String> lines = new HashMap<>();
        for (Listed each :
                read(path, text(load.paths().bytes(line, word)), backend.defaultOfFile)) {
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
    List<Listed> read(String path, String text, ServerDraft defaults) {
        Diagnostics diagnostics = load.diagnostics();
        List<ConfigSource> sources =
                List.of(
                        new ConfigSource("", "backend servers-file\n"),
                        new ConfigSource(path, text));
        ConfigTree tree = ConfigReader.read(sources, ReadOptions.of(Map.of()), diagnostics);
        List<Section> sections =
                KeywordCheck.check(tree, KeywordTable.standard(), diagnostics).sections();
        sections.stream().skip(1).forEach(section -> misplaced(section.keyword()));
        List<Listed> listed = new ArrayList<>();
        for (Statement statement : sections.getFirst().statements()) {
            Line line = new Line(statement, diagnostics);
            try {
                if (line.takeIf("server")) {
                    listed.add(
                            new Listed(statement.toString(), servers.readServer(line, defaults)));
                } else {
                    misplaced(statement.keyword());
                }
            } catch (Refusal refusal) {
                Optional.ofNullable(refusal.diagnostic()).ifPresent(diagnostics::add);
            }
        }
        return listed;
    }

    private void misplaced(Word word) {
        new Findings(load.diagnostics())
                .error(
                        word,
                        "a servers-file has 'server' lines only",
                        "write: server NAME ADDRESS:PORT");
    }
}
