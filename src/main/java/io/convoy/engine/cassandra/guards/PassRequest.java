package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.WriteFlow;
import java.util.List;
import java.util.Set;

/**
 * Asks for the passes that an occasion needs in one flow.
 *
 * @param lostNodes the addresses of the down nodes whose loss an operator has accepted
 */
record PassRequest(WriteFlow flow, List<String> keyspaces, PassRule.Occasion occasion, Set<String> lostNodes) {

    PassRequest(WriteFlow flow, List<String> keyspaces, PassRule.Occasion occasion) {
        this(flow, keyspaces, occasion, Set.of());
    }
}
