package io.convoy.common.base;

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
}
