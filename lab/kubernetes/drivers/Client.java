import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** The client for pgjdbc. The script "run" describes it. */
final class Client {

    private static final String INSERT = "insert into kept (n) values (?) returning id::text";

    private Client() {}

    static void main(String[] arguments) throws InterruptedException {
        while (true) {
            try (Connection connection = DriverManager.getConnection(arguments[0])) {
                for (int n = 0; ; n++) {
                    System.out.println("kept " + write(connection, n));
                    Thread.sleep(200);
                }
            } catch (SQLException e) {
                System.out.println("failed " + e.toString().replace('\n', ' '));
            }
            Thread.sleep(1000);
        }
    }

    private static String write(Connection connection, int n) throws SQLException {
        connection.setAutoCommit(n % 2 == 0);
        try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
            insert.setInt(1, n);
            try (ResultSet row = insert.executeQuery()) {
                row.next();
                String id = row.getString(1);
                if (!connection.getAutoCommit()) {
                    connection.commit();
                }
                return id;
            }
        }
    }
}
