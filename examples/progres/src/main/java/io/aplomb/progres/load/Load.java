package io.aplomb.progres.load;

import io.aplomb.progres.load.Browser.Surprise;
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

/** The load generator {@code load SITE DATABASE [STUDENTS]}. Students register until standard input ends; then the database is checked for each of them. <p>Each input line is answered with a line of {@link Figures}; {@code begin} resets them. The last output line is the result of the check. The exit code is 0 if no registration is lost or duplicated and all pages were correct, 1 otherwise, and 2 for invalid arguments. */
public final class Load {

    private static final int STUDENTS_AT_ONCE = 8;
    private static final int MANY_STUDENTS = 1_000;

    private final URI site;
    private final String domain = "s" + UUID.randomUUID().toString().substring(0, 8) + ".example";
    private final Figures figures = new Figures();
    private final Queue<Acknowledged> acknowledged = new ConcurrentLinkedQueue<>();
    private final Queue<String> surprises = new ConcurrentLinkedQueue<>();
    private final AtomicInteger names = new AtomicInteger();
    private volatile boolean isOver;

    private Load(URI site) {
        this.site = site;
    }

    /** Runs the load generator. */
    public static void main(String[] words) throws IOException, InterruptedException {
        int students = words.length == 3 ? number(words[2]) : STUDENTS_AT_ONCE;
        if (words.length < 2 || words.length > 3 || students < 1 || students > MANY_STUDENTS) {
            System.err.println(
                    "usage: load http://SITE/ 'jdbc:postgresql://HOST/progres?user=NAME' [STUDENTS]");
            System.exit(2);
        }
        boolean isGood = new Load(URI.create(words[0])).run(words[1], students);
        System.exit(isGood ? 0 : 1);
    }

    private static int number(String word) {
        try {
            return Integer.parseInt(word);
        } catch (NumberFormatException other) {
            return -1;
        }
    }

    private boolean run(String database, int count) throws IOException, InterruptedException {
        List<Thread> students = new ArrayList<>();
        try (HttpClient client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(Browser.PATIENCE)
                        .build()) {
            for (int i = 0; i < count; i++) {
                int seat = i;
                students.add(Thread.ofVirtual().start(() -> sit(client, seat)));
            }
            answerQuestions();
            isOver = true;
            for (Thread student : students) {
                student.join();
            }
        }
        return prove(database);
    }

    private void answerQuestions() throws IOException {
        BufferedReader questions =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = questions.readLine(); line != null; line = questions.readLine()) {
            if (line.strip().equals("begin")) {
                figures.begin();
            }
            System.out.println(figures.line());
        }
    }

    /** Registers students one after another, each with a new browser. */
    private void sit(HttpClient client, int seat) {
        while (!isOver) {
            int name = names.incrementAndGet();
            Student student =
                    new Student(
                            new Browser(client, site, seat, figures),
                            "student" + name + "@" + domain,
                            name % 3 == 0 ? "doctorat" : "master",
                            figures);
            try {
                Acknowledged own = student.register();
                acknowledged.add(own);
                student.look(own);
            } catch (Surprise surprise) {
                surprises.add(String.valueOf(surprise.getMessage()));
                return;
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private boolean prove(String database) throws InterruptedException {
        for (String surprise : surprises) {
            System.out.println("error: " + surprise);
        }
        try {
            Proof proof = Proof.of(database, domain, acknowledged);
            System.out.printf(
                    "proof acknowledged=%d kept=%d lost=%d twice=%d%n",
                    acknowledged.size(), proof.kept(), proof.lost().size(), proof.twice().size());
            return proof.isGood() && surprises.isEmpty() && !acknowledged.isEmpty();
        } catch (SQLException silence) {
            System.out.println("no proof: the database does not answer: " + silence.getMessage());
            return false;
        }
    }
}
