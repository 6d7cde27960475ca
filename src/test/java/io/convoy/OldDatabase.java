package io.convoy;

import io.convoy.execution.scheduler.QuartzTables;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.postgresql.ds.PGSimpleDataSource;

/** A database of its own, as a Convoy of before has left it, for tests of upgrades. */
public final class OldDatabase {

    private final PGSimpleDataSource database = new PGSimpleDataSource();
    private final String url;

    /**
     * Makes it.
     *
     * @param version of the last migration that the old Convoy knew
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

    /** Connections that give up when the database says nothing for so many seconds. */
    public DataSource impatient(int seconds) {
        PGSimpleDataSource impatient = new PGSimpleDataSource();
        impatient.setUrl(url + "&socketTimeout=" + seconds);
        return impatient;
    }

    /** As the present Convoy does when it starts. */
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
