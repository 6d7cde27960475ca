package io.convoy.cassandra.clients;

import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.Replication;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads the clients of a cluster. A cluster that cannot be reached at all is an exception. */
interface ClientSampler {

    ClientSample sample(Cluster cluster, String datacenter, Instant now);

    /** Lists the clients on the nodes of all other datacenters, as far as these answer. */
    List<ConnectedClient> listClientsOutside(Cluster cluster, String datacenter);

    /** Reads a keyspace's replication; empty if the keyspace is gone. */
    Optional<Replication> findReplication(Cluster cluster, String keyspace);
}
