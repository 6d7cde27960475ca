package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;

/**
 * Checks that all local nodes have the same schema, because a node that does not know a table yet rejects its rows. The
 * driver's own check asks only one node, which may be out of date too.
 */
final class LocalSchemaAgreement {
    private LocalSchemaAgreement() {}

    static boolean isReached(CqlSession session) {
        SimpleStatement versionQuery =
                SimpleStatement.newInstance("SELECT schema_version FROM system.local WHERE key = 'local'");
        return session.getMetadata().getNodes().values().stream()
                        .filter(node -> node.getDistance() == NodeDistance.LOCAL && node.getOpenConnections() > 0)
                        .flatMap(node -> session.execute(versionQuery.setNode(node)).all().stream())
                        .map(row -> row.getUuid(0))
                        .distinct()
                        .count()
                <= 1;
    }
}
