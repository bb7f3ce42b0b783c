package io.aplomb.progres.load;

import io.aplomb.progres.load.Browser.UnexpectedResponseException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The load generator {@code load SITE DATABASE [STUDENTS]}. Students register until standard input
 * ends; then the database is checked for each of them.
 *
 * <p>Each input line is answered with a line of {@link RequestStatistics}; {@code begin} resets
 * them. The last output line is the result of the check. The exit code is 0 if no registration is
 * lost or duplicated and all pages were correct, 1 otherwise, and 2 for invalid arguments.
 */
public final class Load {

    private static final int STUDENTS_AT_ONCE = 8;
    private static final int MAX_STUDENTS = 1_000;

    private final URI site;
    private final String domain = "s" + UUID.randomUUID().toString().substring(0, 8) + ".example";
    private final RequestStatistics statistics = new RequestStatistics();
    private final Queue<Acknowledged> acknowledged = new ConcurrentLinkedQueue<>();
    private final Queue<String> errors = new ConcurrentLinkedQueue<>();
    private final AtomicInteger names = new AtomicInteger();
    private volatile boolean stopped;

    private Load(URI site) {
        this.site = site;
    }

    /** Runs the load generator. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        int students = arguments.length == 3 ? number(arguments[2]) : STUDENTS_AT_ONCE;
        if (arguments.length < 2
                || arguments.length > 3
                || students < 1
                || students > MAX_STUDENTS) {
            System.err.println(
                    "usage: load http://SITE/ 'jdbc:postgresql://HOST/progres?user=NAME' [STUDENTS]");
            System.exit(2);
        }
        boolean isGood = new Load(URI.create(arguments[0])).run(arguments[1], students);
        System.exit(isGood ? 0 : 1);
    }

    private static int number(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException other) {
            return -1;
        }
    }

    private boolean run(String database, int count) throws IOException, InterruptedException {
        List<Thread> students = new ArrayList<>();
        try (HttpClient client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(Browser.TIMEOUT)
                        .build()) {
            for (int i = 0; i < count; i++) {
                int slot = i;
                students.add(Thread.ofVirtual().start(() -> runStudents(client, slot)));
            }
            serveCommands();
            stopped = true;
            for (Thread student : students) {
                student.join();
            }
        }
        return verify(database);
    }

    private void serveCommands() throws IOException {
        BufferedReader commands =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            if (line.strip().equals("begin")) {
                statistics.reset();
            }
            System.out.println(statistics.line());
        }
    }

    /** Registers students one after another, each with a new browser. */
    private void runStudents(HttpClient client, int slot) {
        while (!stopped) {
            int name = names.incrementAndGet();
            Student student =
                    new Student(
                            new Browser(client, site, slot, statistics),
                            "student" + name + "@" + domain,
                            name % 3 == 0 ? "doctorat" : "master",
                            statistics);
            try {
                Acknowledged own = student.register();
                acknowledged.add(own);
                student.viewStatus(own);
            } catch (UnexpectedResponseException error) {
                errors.add(String.valueOf(error.getMessage()));
                return;
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private boolean verify(String database) throws InterruptedException {
        for (String error : errors) {
            System.out.println("error: " + error);
        }
        try {
            DatabaseCheck check = DatabaseCheck.of(database, domain, acknowledged);
            System.out.printf(
                    "proof acknowledged=%d kept=%d lost=%d twice=%d%n",
                    acknowledged.size(), check.kept(), check.lost().size(), check.twice().size());
            return check.isGood() && errors.isEmpty() && !acknowledged.isEmpty();
        } catch (SQLException unreachable) {
            System.out.println(
                    "no proof: the database does not answer: " + unreachable.getMessage());
            return false;
        }
    }
}
