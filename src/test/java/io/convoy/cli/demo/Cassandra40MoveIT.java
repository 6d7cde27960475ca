package io.convoy.cli.demo;

import io.convoy.lab.nodes.LabCluster;
import org.junit.jupiter.api.Tag;

@Tag("cassandra")
@Tag("release")
class Cassandra40MoveIT extends OldCassandraMove {
    Cassandra40MoveIT() {
        super(LabCluster.VERSION_4_0);
    }
}
