package io.aplomb.platform.cli;

import io.aplomb.platform.init.Answers;
import io.aplomb.platform.init.Inferred;
import io.aplomb.platform.init.Section;
import io.aplomb.platform.init.Site;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The questions of {@code aplomb init}. Those about HTTPS, alerts and backups have no default, so
 * that none is declined by accident. Not thread-safe.
 */
final class InitQuestions {
    private static final String MACHINE = "[^\\s=,]+=[0-9A-Fa-f:.]+";
    private static final String DOMAIN = "[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)+";
    private static final String DOMAINS = "%1$s([\\s,]+%1$s)*".formatted(DOMAIN);
    private static final String MAIL = "\\w[\\w.+-]*@[A-Za-z0-9.-]+";
    private static final String NONE = "none";

    private final Dialogue dialogue;

    InitQuestions(Dialogue dialogue) {
        this.dialogue = dialogue;
    }

    Answers ask(Inferred inferred) throws IOException {
        Map<String, String> machines = askMachines(inferred.application().has("shared"));
        String address =
                ask(
                        "A free address on their network, for the clients; for rented machines, external",
                        machines.size() == 1 ? Answers.EXTERNAL : "",
                        "[0-9A-Fa-f:.]+(/[0-9]+)?|" + Answers.EXTERNAL);
        String answer =
                ask(
                        "HTTPS: the site's names, for a certificate from Let's Encrypt; your own FILE.pem; or none",
                        "",
                        "none|\\S+\\.pem|" + DOMAINS);
        String tls = NONE;
        Site site;
        if (answer.equals(NONE)) {
            String host =
                    address.equals(Answers.EXTERNAL)
                            ? machines.values().iterator().next()
                            : address.split("/", 2)[0];
            site = new Site(false, List.of(host.contains(":") ? "[" + host + "]" : host));
        } else if (answer.endsWith(".pem")) {
            tls = "{certificate: %s}".formatted(Section.quoted(answer));
            site = new Site(true, items(ask("The site's names", "", DOMAINS)));
        } else {
            site = new Site(true, items(answer));
            tls =
                    "{acme: %s, domains: %s}"
                            .formatted(
                                    ask("Your mail address, for Let's Encrypt", "", MAIL),
                                    site.hosts());
        }
        return new Answers(
                machines, address, tls, site, askSafeguards(machines.size(), inferred.hasData()));
    }

    private Map<String, String> askMachines(boolean sharesFiles) throws IOException {
        // Two machines without a witness cannot share files.
        String others = sharesFiles ? "(([\\s,]+%1$s){2,})?" : "([\\s,]+%1$s)*";
        Map<String, String> machines = new LinkedHashMap<>();
        for (String each :
                items(
                        ask(
                                "The machines, as HOSTNAME=ADDRESS ... (one to begin, or three and more to survive a failure)",
                                "",
                                ("%1$s" + others).formatted(MACHINE)))) {
            String[] parts = each.split("=", 2);
            if (machines.put(parts[0], parts[1]) != null) {
                throw new IOException("two machines have the name " + parts[0]);
            }
        }
        return machines;
    }

    private List<String> askSafeguards(int machines, boolean hasData) throws IOException {
        List<String> sections = new ArrayList<>();
        if (machines == 2 && hasData) {
            sections.add(
                    "on-last-replica-lost: "
                            + ask(
                                    "While one of the two machines is away, writes either continue on one disk, or block: continue or block",
                                    "",
                                    "continue|block"));
        }
        sections.addAll(askAlerts());
        if (hasData) {
            sections.add("backups: " + askBackups());
        }
        return sections;
    }

    private List<String> askAlerts() throws IOException {
        String recipient =
                ask(
                        "Alerts: a mail address, webhook (apply asks for its URL), or none",
                        "",
                        "none|webhook|" + MAIL);
        if (recipient.equals(NONE)) {
            return List.of("alerts: none");
        } else if (recipient.equals("webhook")) {
            // Whoever has the URL can post to it, and the file is usually committed.
            return List.of("alerts: {webhook: '{secret:webhook-url}'}");
        }
        List<String> lines = new ArrayList<>(List.of("alerts:", "  mail: " + recipient));
        lines.add(
                "  mail-server: "
                        + ask(
                                "The SMTP server of your mail provider, as HOST or HOST:PORT",
                                "",
                                "[A-Za-z0-9.-]+(:[0-9]+)?"));
        String login = ask("Your login there, or none", recipient, "\\S+");
        if (!login.equals(NONE)) {
            lines.add("  mail-user: " + (login.matches(MAIL) ? login : Section.quoted(login)));
            lines.add("  mail-password: '{secret:mail-password}'");
        }
        if (!login.matches(MAIL)) {
            lines.add("  mail-from: " + recipient);
        }
        return List.copyOf(lines);
    }

    private String askBackups() throws IOException {
        String location =
                ask(
                        "Backups: s3:https://HOST/BUCKET, sftp:USER@HOST:/DIRECTORY, a /DIRECTORY that all machines mount, or none",
                        "",
                        "none|(/|s3:|sftp:|rest:)\\S+");
        return location.equals(NONE)
                ? NONE
                : "{to: %s%s}"
                        .formatted(
                                Section.quoted(location),
                                location.startsWith("/") ? "" : ", credentials: backup-login");
    }

    private static List<String> items(String answer) {
        return List.of(answer.split("[\\s,]+", -1));
    }

    private String ask(String question, String defaultAnswer, String pattern) throws IOException {
        return dialogue.ask(question, defaultAnswer, pattern);
    }
}
