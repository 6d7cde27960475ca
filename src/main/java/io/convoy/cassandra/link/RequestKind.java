package io.convoy.cassandra.link;

/** The kinds of request that a coordinator counts separately for each table. */
public enum RequestKind {
    READ,
    SCAN,
    WRITE
}
