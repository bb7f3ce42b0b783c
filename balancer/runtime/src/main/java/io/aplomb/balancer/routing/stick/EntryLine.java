package io.aplomb.balancer.routing.stick;

import io.aplomb.balancer.expr.facts.TableDataType;

/** Formatter for one entry of "show table" in HAProxy's format. */
final class EntryLine {

    /** Base of the synthetic entry ids that replace HAProxy's memory addresses. */
    private static final long ID_BASE = 0x5500_0000_0000L;

    private EntryLine() {}

    static String of(StickEntry entry, StickTable table, long nowMs) {
        var line = new StringBuilder("0x").append(Long.toHexString(ID_BASE + entry.sequence()));
        line.append(": key=").append(StickKey.text(entry.key()));
        line.append(" use=").append(entry.trackerCount());
        line.append(" exp=").append(table.expiresInMs(entry, nowMs));
        for (Columns.Column column : table.columns().shown()) {
            for (int index = 0; index < column.elements(); index++) {
                line.append(' ').append(name(column, index)).append('=');
                line.append(value(entry, column.type(), index, nowMs));
            }
        }
        return line.append('\n').toString();
    }

    private static String value(StickEntry entry, TableDataType type, int index, long nowMs) {
        if (type == TableDataType.SERVER_KEY) {
            String name = entry.serverName();
            return name == null ? "-" : name;
        }
        return String.valueOf(entry.read(type, index, nowMs));
    }

    private static String name(Columns.Column column, int index) {
        String name =
                switch (column.type()) {
                    case GPC -> "gpc" + index;
                    case GPT -> "gpt" + index;
                    case GPC_RATE -> "gpc" + index + "_rate";
                    default -> column.type().keyword();
                };
        return column.type().isRate() ? name + "(" + column.periodMs() + ")" : name;
    }
}
