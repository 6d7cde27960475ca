package io.convoy.lab.k8ssandra;

import io.convoy.provision.NodeOrder;

/** One pod of a datacenter, and the node of the lab that runs for it. */
record CassandraPod(String name, String rack, NodeOrder order) {}
