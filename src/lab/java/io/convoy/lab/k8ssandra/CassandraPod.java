package io.convoy.lab.k8ssandra;

import io.convoy.provision.NodeOrder;

/** One pod of a simulated datacenter, with the order for the lab node that backs it. */
record CassandraPod(String name, String rack, NodeOrder order) {}
