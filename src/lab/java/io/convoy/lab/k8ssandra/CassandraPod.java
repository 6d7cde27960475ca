package io.convoy.lab.k8ssandra;

import io.convoy.provision.NodeOrder;

/**
 * One pod of a simulated datacenter.
 *
 * @param order the request to provision the real local Cassandra node that stands in for the pod
 */
record CassandraPod(String name, String rack, NodeOrder order) {}
