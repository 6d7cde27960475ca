package io.convoy;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.Provisioner;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;

class DestructiveCallRulesTest {

    @Test
    void everyWayAroundAProofIsFound() {
        assertThat(DestructiveCallRules.findViolations(new ClassFileImporter().importClasses(Sample.class).stream()))
                .containsExactlyInAnyOrder(
                        "Sample.resetKeyspace calls CqlNode#executeSchemaChange",
                        "Sample.resetKeyspace calls MBeanServerConnection#invoke",
                        "Sample contains ALTER KEYSPACE",
                        "Sample contains TRUNCATE",
                        "Sample.useLibraries calls CqlSession#execute",
                        "Sample.useLibraries calls MixedOperation#delete",
                        "Sample.useLibraries calls ZooKeeper#delete",
                        "Sample.ignoreProof calls Admin#deleteRecords",
                        "Sample.useLambda calls Admin#deleteConsumerGroups",
                        "Sample.useReference calls Provisioner#retireUnchecked",
                        "Sample.forgeProof issues a proof");
    }

    /** Only its bytecode is read. */
    static class Sample {
        void resetKeyspace(CqlNode node, MBeanServerConnection beans, ObjectName name) throws IOException, JMException {
            node.executeSchemaChange("ALTER KEYSPACE shop WITH replication = {}");
            beans.invoke(name, "forceKeyspaceCleanup", new Object[0], new String[0]);
        }

        void disguiseAsQuery(CqlNode node, String table) {
            node.queryRows("TRUNCATE " + table);
        }

        void useLibraries(CqlSession session, KubernetesClient kubernetes, ZooKeeper zooKeeper, String text)
                throws KeeperException, InterruptedException {
            session.execute(text);
            kubernetes.persistentVolumeClaims().delete();
            zooKeeper.delete(text, -1);
        }

        void ignoreProof(Admin admin, DeletionProof proof) {
            admin.deleteRecords(Map.of());
        }

        Runnable useLambda(Admin admin) {
            return () -> admin.deleteConsumerGroups(List.of());
        }

        void useReference(Provisioner provisioner, List<NodeOrder> orders) {
            orders.forEach(provisioner::retireUnchecked);
        }

        void forgeProof(Provisioner provisioner, NodeOrder order) {
            DeletionProof.issue(subject -> true, proof -> provisioner.retire(order, proof));
        }

        void requireProof(Admin admin, DeletionProof proof) {
            proof.require(new Deletable.Topics("old"));
            admin.deleteTopics(List.of("orders"));
        }

        @NeedsNoProof("The topic is Convoy's own.")
        void giveReason(Admin admin) {
            admin.deleteTopics(List.of("probe"));
        }
    }
}
