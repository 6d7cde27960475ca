package io.convoy.migration.schema.freeze;

/**
 * What a cluster's nodes report about streams, including those that Convoy has not started.
 *
 * @param mayStream whether a node streams, or is up and cannot be read
 * @param mayRepair whether a node runs a repair command, which can begin to stream at any time
 */
public record StreamActivity(boolean doAllNodesAnswer, boolean mayStream, boolean mayRepair) {

    public static final StreamActivity UNKNOWN = new StreamActivity(false, true, true);
    public static final StreamActivity QUIET = new StreamActivity(true, false, false);

    public boolean isQuiet() {
        return !mayStream && !mayRepair;
    }
}
