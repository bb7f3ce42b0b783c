package io.aplomb.databases.model;

import io.aplomb.base.text.Amounts;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The result of a comparison of the servers of a replica set. The components are the fields of the
 * JSON output. Immutable.
 *
 * @param servers the replicas, and the primary with the result of its own checks
 */
public record Verification(List<Server> servers) {
    /** The number of tables that a sentence names. */
    private static final int NAMED_TABLES = 5;

    /** The overall result. */
    public enum Verdict {
        /** Every replica was compared completely, and has the primary's data. */
        EQUAL,
        /** No fault was found, but a replica or a table was not compared. */
        INCOMPLETE,
        /** A table differs, or is damaged. */
        DIFFERENT
    }

    /** The kind of a finding, from the most to the least important. */
    public enum Kind {
        /** The table differs from the primary's. */
        DIFFERS,
        /** The server has found a wrong checksum or a corrupt index in its own files. */
        DAMAGED,
        /** The table differs, and a clone would not make it equal for long. */
        DIFFERS_UNPROTECTED,
        /** The table was not compared or checked completely. */
        NOT_COMPARED,
        /** The table or the check does not apply, as with a table that is not replicated. */
        EXCLUDED
    }

    /**
     * A statement about one table.
     *
     * @param table its qualified name; empty if the finding concerns the whole server
     */
    public record Finding(Kind kind, String table, String detail) {
        /** Returns whether the server has wrong data that a clone would replace. */
        public boolean isFault() {
            return kind == Kind.DIFFERS || kind == Kind.DAMAGED;
        }

        private String text() {
            String label =
                    switch (kind) {
                        case DIFFERS, DIFFERS_UNPROTECTED -> "DIFFERS";
                        case DAMAGED -> "DAMAGED";
                        case NOT_COMPARED -> "not compared";
                        case EXCLUDED -> "left out";
                    };
            return (table.isEmpty() ? "" : table + ": ") + label + ": " + detail;
        }
    }

    /**
     * The result for one server.
     *
     * @param primary the node with which it was compared, or the node itself
     * @param atMs the end of the comparison, in milliseconds since 1970
     * @param tables the number of tables that are equal
     * @param sizeBytes the amount of data that was compared
     * @param changingRows the rows that were left out, because the application deleted them or kept
     *     writing them
     */
    public record Server(
            String node,
            String primary,
            long atMs,
            int tables,
            long sizeBytes,
            long changingRows,
            List<Finding> findings) {
        /** Copies the list, with the most important findings first. */
        public Server {
            findings =
                    findings.stream()
                            .distinct()
                            .sorted(Comparator.comparing(Finding::kind))
                            .toList();
        }

        /** Returns the result for a server that was not compared at all. */
        public static Server notCompared(String node, String primary, long atMs, String reason) {
            return new Server(
                    node,
                    primary,
                    atMs,
                    0,
                    0,
                    0,
                    List.of(new Finding(Kind.NOT_COMPARED, "", reason)));
        }

        /** Returns a copy with other findings. */
        public Server with(List<Finding> changed) {
            return new Server(node, primary, atMs, tables, sizeBytes, changingRows, changed);
        }

        /** Returns the result for this server alone. */
        public Verdict verdict() {
            if (hasFault() || !of(Kind.DIFFERS_UNPROTECTED).isEmpty()) {
                return Verdict.DIFFERENT;
            }
            return of(Kind.NOT_COMPARED).isEmpty() ? Verdict.EQUAL : Verdict.INCOMPLETE;
        }

        /** Returns whether the server must not count as a copy. */
        boolean hasFault() {
            return findings.stream().anyMatch(Finding::isFault);
        }

        /** Returns the findings of one kind. */
        public List<Finding> of(Kind kind) {
            return findings.stream().filter(each -> each.kind() == kind).toList();
        }

        /** Returns whether this is the result of the primary's own checks. */
        public boolean isPrimary() {
            return node.equals(primary);
        }

        /** Returns the names of the first few tables with a kind of finding. */
        String names(Kind kind) {
            List<String> names = of(kind).stream().map(Finding::table).distinct().toList();
            return names.stream().limit(NAMED_TABLES).collect(Collectors.joining(", "))
                    + (names.size() > NAMED_TABLES ? " and others" : "");
        }

        private String state() {
            if (!of(Kind.DIFFERS).isEmpty() || !of(Kind.DIFFERS_UNPROTECTED).isEmpty()) {
                return "differs from " + primary;
            }
            if (!of(Kind.DAMAGED).isEmpty()) {
                return "is damaged";
            }
            if (verdict() == Verdict.EQUAL) {
                return isPrimary() ? "is the primary" : "is equal to " + primary;
            }
            String work = isPrimary() ? "was not checked" : "was not compared";
            return isPrimary() || tables > 0 ? work + " completely" : work;
        }

        private String amount() {
            if (tables == 0) {
                return "";
            }
            String changing =
                    changingRows == 0
                            ? ""
                            : "; left out: %d row(s) that were being written"
                                    .formatted(changingRows);
            return " (%d equal table(s), %s%s)"
                    .formatted(tables, Amounts.size(sizeBytes), changing);
        }
    }

    /** Copies the list. */
    public Verification {
        servers = List.copyOf(servers);
    }

    /** Returns the worst result. Without a replica, nothing was compared. */
    public Verdict verdict() {
        Verdict worst =
                servers.stream()
                        .map(Server::verdict)
                        .max(Comparator.naturalOrder())
                        .orElse(Verdict.EQUAL);
        return worst == Verdict.EQUAL && servers.stream().allMatch(Server::isPrimary)
                ? Verdict.INCOMPLETE
                : worst;
    }

    /** Returns the result for a node. */
    public Optional<Server> find(String node) {
        return servers.stream().filter(each -> each.node().equals(node)).findFirst();
    }

    /** Returns the findings of all servers, and what to do about them. */
    public String text(String set) {
        List<String> lines = new ArrayList<>();
        for (Server server : servers) {
            lines.add(server.node() + " " + server.state() + server.amount());
            server.findings().forEach(each -> lines.add("  " + each.text()));
        }
        if (servers.stream().allMatch(Server::isPrimary)) {
            lines.add("There is no replica to compare.");
        }
        for (Server server : servers) {
            if (server.hasFault()) {
                lines.add(advice(set, server));
            }
        }
        return String.join("\n", lines) + "\n";
    }

    private static String advice(String set, Server server) {
        return server.isPrimary()
                ? ("The primary is damaged. Rebuild a damaged index with REINDEX. Otherwise, move"
                                + " to an intact replica with 'aplomb db switchover %s', and then"
                                + " replace the data: aplomb db clone %s %s")
                        .formatted(set, set, server.node())
                : ("%s does not count as a copy. Save what only it has, and then replace its data"
                                + " by that of %s: aplomb db clone %s %s")
                        .formatted(server.node(), server.primary(), set, server.node());
    }

    /** Returns one line with the oldest time, and the state of each server that matters. */
    public String summary() {
        List<Server> shown =
                servers.stream()
                        .filter(each -> !each.isPrimary() || each.verdict() != Verdict.EQUAL)
                        .toList();
        long atMs = servers.stream().mapToLong(Server::atMs).filter(ms -> ms > 0).min().orElse(0);
        if (atMs == 0) {
            return "not verified yet";
        }
        String states =
                shown.stream()
                        .map(each -> each.node() + " " + each.state())
                        .collect(Collectors.joining(", "));
        return "verified %s: %s"
                .formatted(
                        Instant.ofEpochMilli(atMs).truncatedTo(ChronoUnit.SECONDS),
                        shown.isEmpty() ? "no replica to compare" : states);
    }
}
