package io.convoy;

import io.convoy.execution.scheduler.QuartzTables;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.postgresql.ds.PGSimpleDataSource;

/** A separate database with the schema of an earlier Convoy version, for upgrade tests. */
public final class OldDatabase {

    private final PGSimpleDataSource database = new PGSimpleDataSource();
    private final String url;

    /**
     * Creates the database.
     *
     * @param version the last Flyway migration of the earlier Convoy version
     */
    public OldDatabase(String name, String version) throws SQLException {
        String first = Objects.requireNonNull(new PostgresForTests().start().get("quarkus.datasource.jdbc.url"));
        database.setUrl(first);
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute("create database " + name);
        }
        url = first.replace("/convoy?", "/" + name + "?");
        database.setUrl(url);
        migrate(version);
    }

    public Connection connect() throws SQLException {
        return database.getConnection();
    }

    /** Returns a data source whose connections have the given socket timeout. */
    public DataSource impatient(int seconds) {
        PGSimpleDataSource impatient = new PGSimpleDataSource();
        impatient.setUrl(url + "&socketTimeout=" + seconds);
        return impatient;
    }

    /** Applies the remaining migrations, as Convoy does at startup. */
    public void upgrade() {
        migrate("latest");
    }

    private void migrate(String version) {
        Flyway.configure()
                .dataSource(database)
                .javaMigrations(new QuartzTables())
                .target(version)
                .load()
                .migrate();
    }
}
