package io.convoy.engine.cassandra.clients;

import io.convoy.lab.nodes.LabCluster;
import org.junit.jupiter.api.Tag;

@Tag("cassandra")
class Cassandra40ProtectionIT extends OldVersionProtection {

    Cassandra40ProtectionIT() {
        super(LabCluster.VERSION_4_0, "job/java");
    }
}
