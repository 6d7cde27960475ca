package io.convoy.simulation.search;

import io.convoy.migration.execution.condition.MonitorCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.nodestatus.NodeLifecycle;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the nodes that Convoy's statements name as down. The fault campaign on real servers uses the same rules. */
public final class NodeClaims {

    private static final Pattern ADDRESS = Pattern.compile("\\b\\d+(\\.\\d+){3}\\b");

    private NodeClaims() {}

    /** Returns whether a condition with this code says that its nodes do not run. */
    public static boolean claimsDown(String code) {
        return code.equals(MonitorCode.NODE_DOWN.name());
    }

    /** Returns whether a condition with this code says that its nodes' peers miss them. */
    public static boolean claimsMissing(String code) {
        return code.equals(RunCode.NODES_DOWN.name());
    }

    /** Returns whether a status says that the node does not run. */
    public static boolean claimsDown(NodeLifecycle lifecycle) {
        return lifecycle == NodeLifecycle.STOPPED || lifecycle == NodeLifecycle.DELETED;
    }

    /** Scripts read a condition's subject and people its text, so both count. */
    public static List<String> listAddresses(String subject, String text) {
        return ADDRESS.matcher(subject + " " + text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }
}
