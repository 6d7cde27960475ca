package io.convoy.kafka.sharedcluster;

import io.convoy.kafka.model.BrokerFile;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.zookeeper.MetadataServers;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Produces blockers for ZooKeeper TLS and ACLs, which would otherwise stop the migration only after the point of no
 * return.
 */
final class ZooKeeperSecurity {

    private static final String TLS = "zookeeper.ssl.client.enable";
    private static final String ACLS = "zookeeper.set.acl";

    private ZooKeeperSecurity() {}

    static List<Finding> of(BrokerFile file, MetadataServers servers) {
        Map<String, String> settings = file.settings();
        List<Finding> findings = new ArrayList<>();
        if ("true".equals(settings.get(TLS))) {
            findings.add(blocker(
                    "Brokers speak TLS with ZooKeeper (" + TLS + "), and Convoy cannot.",
                    "Set clientPort beside secureClientPort on the servers, have brokers use it, and plan again."));
        }
        if ("true".equals(settings.get(ACLS))) {
            findings.add(blocker(
                    "The cluster protects its data in ZooKeeper with ACLs (" + ACLS
                            + "), so the copy in the new servers could not be cleaned after the point of no return.",
                    "Set " + ACLS + "=false on all brokers, restart them one by one, and run"
                            + " zookeeper-security-migration.sh --zookeeper.acl=unsecure."));
        } else if (!servers.guarded().isEmpty()) {
            findings.add(blocker(
                    "ACLs in ZooKeeper protect data of others, so their copy in the new servers could not be deleted after"
                            + " the point of no return: " + Objection.names(servers.guarded()) + ".",
                    "Ask their owners to remove the ACLs (zookeeper-security-migration.sh --zookeeper.acl=unsecure for"
                            + " Kafka), or move them first."));
        }
        return findings;
    }

    private static Finding blocker(String message, String remedy) {
        return new Finding(Severity.BLOCKER, "metadata", message, remedy);
    }
}
