package io.convoy;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.convoy.migration.execution.scheduler.QuartzTables;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.postgresql.ds.PGSimpleDataSource;

/** A separate database with the schema of an earlier Convoy version, for upgrade tests. */
public final class OldDatabase {

    private final PGSimpleDataSource dataSource = new PGSimpleDataSource();
    private final String url;

    /**
     * Creates the database.
     *
     * @param version the last Flyway migration of the earlier Convoy version
     */
    public OldDatabase(String name, String version) throws SQLException {
        String sharedUrl = Objects.requireNonNull(new PostgresForTests().start().get("quarkus.datasource.jdbc.url"));
        dataSource.setUrl(sharedUrl);
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute("create database " + name);
        }
        url = sharedUrl.replace("/convoy?", "/" + name + "?");
        dataSource.setUrl(url);
        migrate(dataSource, version);
    }

    public Connection connect() throws SQLException {
        return dataSource.getConnection();
    }

    /** Returns a data source whose connections have the given socket timeout. */
    public DataSource dataSourceWithTimeout(int timeoutSeconds) {
        PGSimpleDataSource timedDataSource = new PGSimpleDataSource();
        timedDataSource.setUrl(url + "&socketTimeout=" + timeoutSeconds);
        return timedDataSource;
    }

    /** Returns a pool, for tests with so many statements that connecting would dominate their time. */
    public DataSource createPool() throws SQLException {
        return AgroalDataSource.from(
                new AgroalDataSourceConfigurationSupplier().connectionPoolConfiguration(pool -> pool.maxSize(5)
                        .connectionFactoryConfiguration(factory -> factory.jdbcUrl(url))));
    }

    /** Applies the remaining migrations, as Convoy does at startup. */
    public void upgrade() {
        migrate(dataSource, "latest");
    }

    public static void migrate(DataSource dataSource, String version) {
        Flyway.configure()
                .dataSource(dataSource)
                .javaMigrations(new QuartzTables())
                .target(version)
                .load()
                .migrate();
    }
}
