package io.convoy.engine.kafka.simulation;

/** Keeps a cluster's metadata. While it serves no broker, leaders and in-sync replicas cannot change. */
interface MetadataService {

    /** Elects leaders after machines, links or voters have changed. */
    void elect();

    boolean isServing(Machine broker);

    boolean isVoter(Machine machine);
}
