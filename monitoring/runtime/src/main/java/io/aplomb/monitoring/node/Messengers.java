package io.aplomb.monitoring.node;

import io.aplomb.cluster.model.AlertWays;
import io.aplomb.cluster.notify.DirectAlerts;
import io.aplomb.monitoring.model.Service.Invocation;
import io.aplomb.monitoring.watch.Effect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Built-in alerts, which need no external scripts. Their arguments are recipients and {@code name=value} options, the same options as for cluster alerts. */
final class Messengers implements AutoCloseable {

    private static final Map<String, String> WAYS =
            new TreeMap<>(
                    Map.of(
                            "mail.alert", AlertWays.MAIL,
                            "webhook.alert", AlertWays.WEBHOOK,
                            "snmp.alert", AlertWays.SNMP,
                            "syslog.alert", "",
                            "file.alert", ""));

    private static final long LOGGER_MS = 10_000;

    private final DirectAlerts couriers;
    private final String node;

    Messengers(String node) {
        this.couriers = new DirectAlerts(node, node);
        this.node = node;
    }

    static List<String> names() {
        return List.copyOf(WAYS.keySet());
    }

    static boolean has(String program) {
        return WAYS.containsKey(program);
    }

    /** Parsed arguments of an alert. @param subject replacement for the summary, or empty */
    private record Words(List<String> to, Map<String, String> options, String subject) {

        /** Parses the arguments, including {@code -S subject} and {@code -f from} of Mon's mail.alert and {@code -d} of its file.alert. */
        static Words of(List<String> words) {
            List<String> to = new ArrayList<>();
            Map<String, String> options = new LinkedHashMap<>();
            for (int i = 0; i < words.size(); i++) {
                String word = words.get(i);
                int equals = word.indexOf('=');
                if (word.matches("-[Sfd]") && i + 1 < words.size()) {
                    options.put(word, words.get(++i));
                } else if (equals > 0 && word.substring(0, equals).matches("[a-z][a-zA-Z.-]*")) {
                    options.put(word.substring(0, equals), word.substring(equals + 1));
                } else {
                    to.add(word);
                }
            }
            String subject = options.getOrDefault("-S", "");
            options.remove("-S");
            if (options.containsKey("-f")) {
                options.put("from", options.getOrDefault("-f", ""));
                options.remove("-f");
            }
            return new Words(to, options, subject);
        }
    }

    /** Returns the error in an alert's arguments, or an empty string if they are valid. */
    static String problem(Invocation alert) {
        Words words = Words.of(alert.words());
        String way = WAYS.getOrDefault(alert.program(), "");
        if (words.to().isEmpty() && !alert.program().equals("syslog.alert")) {
            return alert.program().equals("file.alert")
                    ? "specify the file to write to"
                    : "specify a recipient";
        }
        return way.isEmpty() ? "" : DirectAlerts.problem(way, words.options());
    }

    /** Sends an alert. @throws IOException if it cannot be delivered */
    void tell(Effect.Tell tell) throws IOException, InterruptedException {
        Words words = Words.of(tell.alert().words());
        Effect.Tell said = words.subject().isEmpty() ? tell : withSummary(tell, words.subject());
        String way = WAYS.getOrDefault(tell.alert().program(), "");
        switch (tell.alert().program()) {
            case "mail.alert" -> couriers.mail(words.to(), words.options(), Letters.letter(said));
            case "syslog.alert" -> log(said);
            case "file.alert" -> write(said, words);
            default -> {
                for (String to : words.to()) {
                    couriers.tell(way, to, words.options(), Letters.message(said, node));
                }
            }
        }
    }

    private static Effect.Tell withSummary(Effect.Tell tell, String summary) {
        int end = tell.input().indexOf('\n');
        String rest = end < 0 ? "" : tell.input().substring(end);
        return new Effect.Tell(
                tell.service(),
                tell.kind(),
                tell.flag(),
                tell.alert(),
                tell.hosts(),
                tell.atMs(),
                tell.environment(),
                summary + rest);
    }

    private static String line(Effect.Tell tell) {
        return "%s %s %s".formatted(tell.kind(), tell.service(), Letters.summary(tell));
    }

    private static void log(Effect.Tell tell) throws IOException, InterruptedException {
        String level = tell.kind().equals("up") ? "daemon.notice" : "daemon.alert";
        List<String> words = List.of("logger", "-t", "mon", "-p", level, "--", line(tell));
        Script.Result result = Script.run(words, Map.of(), "", LOGGER_MS);
        if (result.exit() != 0) {
            throw new IOException(result.output().strip());
        }
    }

    /** Appends the alert to a file in the format of Mon's file.alert. */
    private static void write(Effect.Tell tell, Words words) throws IOException {
        int end = tell.input().indexOf('\n');
        String text =
                "%s %s %s %d %s\nDESCR=%s\nOPSTATUS=%s\n%s.\n"
                        .formatted(
                                tell.kind(),
                                tell.service().group(),
                                tell.service().service(),
                                tell.atMs() / 1000,
                                Letters.summary(tell),
                                tell.environment().getOrDefault("MON_DESCRIPTION", ""),
                                tell.environment().getOrDefault("MON_OPSTATUS", ""),
                                end < 0 ? "" : tell.input().substring(end + 1));
        Path file = Path.of(words.options().getOrDefault("-d", "")).resolve(words.to().getFirst());
        var _ = Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Override
    public void close() {
        couriers.close();
    }
}
