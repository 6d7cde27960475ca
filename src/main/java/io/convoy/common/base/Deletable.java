package io.convoy.common.base;

import java.util.List;
import java.util.Map;

/** Something that holds data, and that Convoy destroys only with a {@link DeletionProof}. */
public sealed interface Deletable {

    String describe();

    /** A node's machine with its disks. */
    record Machine(ClusterName cluster, String node) implements Deletable {
        @Override
        public String describe() {
            return "the node " + node + " of " + cluster;
        }
    }

    /** A Cassandra node's place in the ring, with its replicas and hints. */
    record RingMember(String address, String datacenter) implements Deletable {
        @Override
        public String describe() {
            return "the member " + address + " of " + datacenter;
        }
    }

    /** Some or all of a keyspace's replicas in a datacenter. */
    record Replicas(String keyspace, String datacenter) implements Deletable {
        @Override
        public String describe() {
            return "replicas of " + keyspace + " in " + datacenter;
        }
    }

    /** The topics that a migration between two Kafka clusters has on one side. */
    record Topics(String datacenter) implements Deletable {
        @Override
        public String describe() {
            return "the topics in " + datacenter;
        }
    }

    /** The replicas that a running reassignment adds to a partition. */
    record AddedReplicas(String topic, int partition) implements Deletable {
        @Override
        public String describe() {
            return "the new replicas of " + topic + "-" + partition;
        }
    }

    /** The records that a topic may lose through new settings, such as a shorter retention. */
    record RetainedRecords(String topic, Map<String, String> newSettings) implements Deletable {
        @Override
        public String describe() {
            return "records of " + topic + " by changing " + newSettings.keySet();
        }
    }

    /** A znode and its descendants, in the ensemble of these client endpoints. */
    record Znode(List<String> servers, String path) implements Deletable {
        @Override
        public String describe() {
            return "the znode " + path + " at " + servers;
        }
    }

    /** A K8ssandraCluster, which its operator deletes with all datacenters. */
    record KubernetesCluster(Side side, String name) implements Deletable {
        @Override
        public String describe() {
            return "the K8ssandraCluster " + name;
        }
    }

    /** A CassandraDatacenter and its volumes, by the resource's name. */
    record KubernetesDatacenter(Side side, String name) implements Deletable {
        @Override
        public String describe() {
            return "the CassandraDatacenter " + name + " or its volumes";
        }
    }

    /** Tells Kubernetes resources apart, which often have the same names on both sides. */
    enum Side {
        SOURCE,
        TARGET
    }
}
