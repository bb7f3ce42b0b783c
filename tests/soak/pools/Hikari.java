import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ThreadLocalRandom;

/** Runs requests with HikariCP until the file in its argument exists. See DatabasePoolsSoak. */
final class Hikari {
    public static void main(String[] arguments) throws InterruptedException {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl("jdbc:mariadb://127.0.0.1:6432/app?user=app&password=app");
            while (!Files.exists(Path.of(arguments[0]))) {
                try (Connection connection = pool.getConnection();
                        Statement statement = connection.createStatement()) {
                    connection.setAutoCommit(false);
                    statement.execute("INSERT INTO visits VALUES (NULL)");
                    statement.execute("SELECT max(id) FROM visits");
                    connection.commit();
                    System.out.println("ok");
                } catch (SQLException failure) {
                    System.out.println("failed: " + failure);
                }
                Thread.sleep(ThreadLocalRandom.current().nextInt(300));
            }
        }
    }
}
