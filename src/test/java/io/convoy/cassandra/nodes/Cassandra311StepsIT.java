package io.convoy.cassandra.nodes;

import io.convoy.lab.nodes.LabCluster;
@Tag("nightly")
class Cassandra311StepsIT extends OldVersionSteps {
    Cassandra311StepsIT() {
        super(LabCluster.VERSION_3_11);
    }
}
