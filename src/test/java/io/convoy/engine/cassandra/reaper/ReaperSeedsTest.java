package io.convoy.engine.cassandra.reaper;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.inventory.importer.binding.InventorySnippets;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.RunState;
import org.junit.jupiter.api.Test;

class ReaperSeedsTest {

    @Test
    void reaperGetsThePortOfThePodsOrInARollbackOfTheMachines() {
        Cluster cluster = InventorySnippets.readCluster("""
                kind: cassandra
                version: 5.0.9
                datacenters: [{name: old, racks: [{name: r1, nodes: 3}]}]
                access: {contactPoints: ["127.0.1.1:9042"], jmx: {port: 7100}}
                target:
                  strategy: k8ssandra-new-cluster
                  datacenters: [{name: new, replaces: old, racks: [{name: r1, nodes: 3}]}]
                  access:
                    jmx: {port: 7200}
                    kubernetes: {kubeconfig: "file:/etc/convoy/kubeconfig", namespace: orders, cluster: orders}
                """);

        assertThat(ReaperSeeds.jmxPortOf(cluster, RunState.Direction.FORWARD)).isEqualTo(7200);
        assertThat(ReaperSeeds.jmxPortOf(cluster, RunState.Direction.BACK)).isEqualTo(7100);
    }
}
