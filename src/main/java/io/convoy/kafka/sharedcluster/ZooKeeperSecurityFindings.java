package io.convoy.kafka.sharedcluster;

import io.convoy.kafka.model.BrokerConfiguration;
import io.convoy.kafka.model.MigrationBlocker;
import io.convoy.kafka.zookeeper.ZooKeeperMigration;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Produces findings that block a plan if the brokers use TLS to ZooKeeper or ACLs protect its data. Without this check,
 * the ZooKeeper migration would fail only after the run can no longer be rolled back.
 */
final class ZooKeeperSecurityFindings {

    private static final String TLS_KEY = "zookeeper.ssl.client.enable";
    private static final String SET_ACL_KEY = "zookeeper.set.acl";

    private ZooKeeperSecurityFindings() {}

    static List<Finding> of(BrokerConfiguration configuration, ZooKeeperMigration zooKeeper) {
        Map<String, String> settings = configuration.settings();
        List<Finding> findings = new ArrayList<>();
        if ("true".equals(settings.get(TLS_KEY))) {
            findings.add(toBlocker(
                    "Brokers speak TLS with ZooKeeper (" + TLS_KEY + "), and Convoy cannot.",
                    "Set clientPort beside secureClientPort on the servers, have brokers use it, and plan again."));
        }
        if ("true".equals(settings.get(SET_ACL_KEY))) {
            findings.add(toBlocker(
                    "The cluster protects its data in ZooKeeper with ACLs (" + SET_ACL_KEY
                            + "), so the copy in the new servers could not be cleaned after the point of no return.",
                    "Set " + SET_ACL_KEY + "=false on all brokers, restart them one by one, and run"
                            + " zookeeper-security-migration.sh --zookeeper.acl=unsecure."));
        } else if (!zooKeeper.protectedPaths().isEmpty()) {
            findings.add(toBlocker(
                    "ACLs in ZooKeeper protect data of others, so their copy in the new servers could not be deleted after"
                            + " the point of no return: " + MigrationBlocker.abbreviateList(zooKeeper.protectedPaths())
                            + ".",
                    "Ask their owners to remove the ACLs (zookeeper-security-migration.sh --zookeeper.acl=unsecure for"
                            + " Kafka), or move them first."));
        }
        return findings;
    }

    private static Finding toBlocker(String message, String remedy) {
        return new Finding(Severity.BLOCKER, "metadata", message, remedy);
    }
}
