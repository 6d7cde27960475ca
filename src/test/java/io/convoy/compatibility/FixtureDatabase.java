package io.convoy.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.OldDatabase;
import io.convoy.PostgresForTests;
import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;

/** A database with the contents of a release's fixture. */
final class FixtureDatabase {

    private static final Pattern COPY =
            Pattern.compile("^(COPY [^\\n]* FROM stdin);\\n(.*?)^\\\\\\.\\n", Pattern.MULTILINE | Pattern.DOTALL);

    private final String databaseUrl;

    /** Restores the fixture. The prefix separates the databases of tests that share a PostgreSQL server. */
    FixtureDatabase(Release release, String prefix) throws IOException, SQLException {
        databaseUrl = createDatabase(prefix + "_" + release.name().replaceAll("\\W", "_"));
        restore(release.read("database.sql"));
    }

    String url() {
        return databaseUrl;
    }

    /** Applies the remaining migrations, as Convoy does at startup. */
    void upgrade() {
        PGSimpleDataSource dataSource = new PGSimpleDataSource();
        dataSource.setUrl(databaseUrl);
        OldDatabase.migrate(dataSource, "latest");
    }

    private static String createDatabase(String name) throws SQLException {
        String url = Objects.requireNonNull(new PostgresForTests().start().get("quarkus.datasource.jdbc.url"));
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("create database " + name);
        }
        return url.replace("/convoy?", "/" + name + "?");
    }

    private void restore(String dump) throws SQLException, IOException {
        try (Connection connection = DriverManager.getConnection(databaseUrl);
                Statement statement = connection.createStatement()) {
            int position = 0;
            for (Matcher copy = COPY.matcher(dump); copy.find(); position = copy.end()) {
                statement.execute(dump.substring(position, copy.start()));
                connection
                        .unwrap(PGConnection.class)
                        .getCopyAPI()
                        .copyIn(copy.group(1), new StringReader(copy.group(2)));
            }
            statement.execute(dump.substring(position));
            // Unfinished steps become overdue a few minutes after the recording. This makes a new fixture behave like
            // an old one.
            statement.execute(
                    "update public.step_attempt set started_at = started_at - interval '1 year' where result is null");
            // Permits last for minutes. This keeps those open that were open at the recording.
            statement.execute("update public.schema_permit set expires_at = now() + interval '1 day'"
                    + " where returned_at is null and expires_at > (select max(at) from public.audit_entry)");
        }
    }

    /** Returns each row as an object of texts. */
    List<JsonNode> query(String select) throws SQLException {
        try (Connection connection = DriverManager.getConnection(databaseUrl);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(select)) {
            List<JsonNode> rows = new ArrayList<>();
            while (result.next()) {
                ObjectNode row = Release.JSON.createObjectNode();
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    row.put(result.getMetaData().getColumnLabel(column), result.getString(column));
                }
                rows.add(row);
            }
            return rows;
        }
    }
}
