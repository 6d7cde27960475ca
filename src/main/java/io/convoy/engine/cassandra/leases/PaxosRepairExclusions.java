package io.convoy.engine.cassandra.leases;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.cassandra.connection.JmxNode;
import io.convoy.engine.cassandra.connection.StorageService;
import java.util.Set;
import java.util.TreeSet;
import javax.management.Attribute;
import javax.management.ObjectName;

/** The keyspaces that a node of Cassandra 4.1 or later leaves out of the Paxos repair that begins each rebuild call. */
record PaxosRepairExclusions(JmxNode node) {

    static final String ATTRIBUTE = "SkipPaxosRepairOnTopologyChangeKeyspaces";

    /** No keyspace can have this name. It identifies Convoy's list even if a restored database lacks the lease. */
    private static final String MARKER = "set-by-convoy";

    private static final ObjectName STORAGE_SERVICE =
            StorageService.toObjectName("org.apache.cassandra.db:type=StorageService");
    private static final ObjectName STORAGE_PROXY =
            StorageService.toObjectName("org.apache.cassandra.db:type=StorageProxy");

    /** Returns whether the node uses Paxos v2 and has no list from its operator. */
    boolean canReplace() {
        if (!read(STORAGE_PROXY, "PaxosVariant").startsWith("v2")) {
            return false;
        }
        String current = read(STORAGE_SERVICE, ATTRIBUTE);
        return current.isEmpty() || current.contains(MARKER);
    }

    void replace(Set<String> keyspaces) {
        write(MARKER + "," + String.join(",", new TreeSet<>(keyspaces)));
    }

    void restore() {
        if (read(STORAGE_SERVICE, ATTRIBUTE).contains(MARKER)) {
            write("");
        }
    }

    private String read(ObjectName bean, String attribute) {
        return (String) node.call(beans -> beans.getAttribute(bean, attribute));
    }

    @NeedsNoProof("It deletes nothing, and each keyspace's Paxos state is still repaired before its copy.")
    private void write(String value) {
        boolean unused = node.call(beans -> {
            beans.setAttribute(STORAGE_SERVICE, new Attribute(ATTRIBUTE, value));
            return true;
        });
    }
}
