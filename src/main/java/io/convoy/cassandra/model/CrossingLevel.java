package io.convoy.cassandra.model;

/** A consistency level that counts the replicas of all datacenters, not only of the client's own. */
public enum CrossingLevel {
    QUORUM,
    SERIAL,
    ALL,
    EACH_QUORUM,
    ONE,
    TWO,
    THREE
}
