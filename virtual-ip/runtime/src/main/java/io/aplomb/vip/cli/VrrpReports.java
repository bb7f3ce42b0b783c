package io.aplomb.vip.cli;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.AtomicFile.Mode;
import io.aplomb.host.file.AtomicFile.Option;
import io.aplomb.vip.node.VrrpNode;
import io.aplomb.vip.report.KeepalivedData;
import io.aplomb.vip.report.KeepalivedStats;
import io.aplomb.vip.report.NodeReport;
import io.aplomb.vip.report.ReportJson;
import io.aplomb.vip.report.ReportMetrics;
import io.aplomb.vip.report.ReportText;
import io.aplomb.vip.virtualserver.Layer4Node;
import io.aplomb.vip.virtualserver.Layer4Report;
import io.aplomb.vip.virtualserver.Layer4Text;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;

/** Status reports of a running {@code aplomb vrrp} process in all formats. Thread-safe. */
final class VrrpReports {

    private final VrrpNode node;
    private final Layer4Node layer4;
    private final Path directory;

    /**
     * Creates the reports.
     *
     * @param directory the directory for the files that signals request
     */
    VrrpReports(VrrpNode node, Layer4Node layer4, Path directory) {
        this.node = node;
        this.layer4 = layer4;
        this.directory = directory;
    }

    /** Returns a report of the given type, or the list of valid types if it is unknown. */
    String text(String kind) throws IOException {
        return switch (kind) {
            case "text" -> ReportText.text(node.report()) + Layer4Text.text(layer4.report());
            case "json" -> ReportJson.text(node.report());
            case "metrics" ->
                    ReportMetrics.text(node.report()) + Layer4Text.metrics(layer4.report());
            default -> "text, json or metrics\n";
        };
    }

    /**
     * Writes {@code keepalived.data}, plus {@code keepalived_check.data} if there are virtual
     * servers. Returns the path of the former.
     */
    Path writeData() throws IOException {
        NodeReport report = node.report();
        String instance = report.config().global().instanceName();
        boolean named = report.config().global().dataUsesInstance() && instance != null;
        String name = named ? "keepalived_" + instance + ".data" : "keepalived.data";
        Layer4Report servers = layer4.report();
        if (!servers.services().isEmpty()) {
            write(name.replace(".data", "_check.data"), Layer4Text.keepalivedData(servers));
        }
        return write(name, KeepalivedData.text(report, ZoneId.systemDefault()));
    }

    /** Writes {@code keepalived.stats} and returns its path. */
    Path writeStatistics() throws IOException {
        return write("keepalived.stats", KeepalivedStats.text(node.report()));
    }

    /**
     * Writes an owner-only temporary file and renames it. In a world-writable directory the target
     * may be another user's symbolic link, which the rename replaces instead of following. Readers
     * also never see a partial file.
     */
    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8), Mode.PRIVATE, Option.NO_SYNC);
        return file;
    }
}
