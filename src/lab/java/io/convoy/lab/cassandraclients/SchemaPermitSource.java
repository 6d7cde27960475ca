package io.convoy.lab.cassandraclients;

import java.util.Optional;

/**
 * Grants a test job permission to create or drop a table. It models how a real job asks Convoy before a schema change,
 * so that the change does not happen while a migration streams data.
 */
@FunctionalInterface
public interface SchemaPermitSource {

    /** Returns a permit if the schema change is allowed now. The job closes the permit after the change. */
    Optional<SchemaPermit> requestPermit(String keyspace, String table);

    /** Returns a source that grants every request, which models a job that is not integrated with Convoy. */
    static SchemaPermitSource alwaysGranted() {
        return (keyspace, table) -> Optional.of(() -> {});
    }

    /** The right to make one schema change, which is released by closing it. */
    @FunctionalInterface
    interface SchemaPermit {

        void close();
    }
}
