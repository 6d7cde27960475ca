package io.convoy.cli.demo;

import io.convoy.lab.nodes.LabCluster;
import org.junit.jupiter.api.Tag;

@Tag("nightly")
class Cassandra311MoveIT extends OldCassandraMove {
    Cassandra311MoveIT() {
        super(LabCluster.VERSION_3_11);
    }
}
