package io.convoy.inventory.gathering;

import io.convoy.inventory.file.ProblemCollector;
import io.convoy.inventory.file.SourceLocation;
import io.convoy.inventory.model.Quoted;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reports a problem if imported rows share a cluster name but their {@link ClusterIdentity identities} prove that they
 * describe different clusters.
 */
final class IdentityCheck {

    /**
     * Limits the running time of the check. A cluster name with this many unconnected groups of rows is refused anyway.
     */
    private static final int MAX_GROUPS = 1000;

    /**
     * The identifiers of one kind, such as host ids, from rows that overlap and so describe the same cluster.
     * {@code location} is that of the first row.
     */
    private record Group(SourceLocation location, Set<String> values) {

        String firstValue() {
            return values.iterator().next();
        }
    }

    private final Map<String, List<Group>> groupsByAspect = new LinkedHashMap<>();

    /** Holds the identities seen so far, by reference: all rows of a large ring share one. */
    private final Set<ClusterIdentity> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private IdentityCheck() {}

    static void reportConflicts(String cluster, List<FactRow> rows, ProblemCollector problems) {
        IdentityCheck check = new IdentityCheck();
        rows.forEach(row -> row.identities().forEach(identity -> check.add(identity, row.location())));
        check.groupsByAspect.entrySet().stream()
                .filter(aspect -> aspect.getValue().size() > 1)
                .findFirst()
                .ifPresent(aspect -> {
                    Group first = aspect.getValue().get(0);
                    Group second = aspect.getValue().get(1);
                    problems.add(
                            second.location(),
                            (cluster.isEmpty()
                                            ? "The files name no cluster, and describe"
                                            : "The name " + Quoted.of(cluster) + " stands for")
                                    + " different clusters: the " + aspect.getKey() + " is '" + first.firstValue()
                                    + "' in " + first.location().describeLine() + " and '" + second.firstValue()
                                    + "' here. Name each in a mapping (--mapping FILE), as in 'clusters: {\""
                                    + first.firstValue() + "\": first, \"" + second.firstValue() + "\": second}'");
                });
    }

    private void add(ClusterIdentity identity, SourceLocation location) {
        if (!seen.add(identity)) {
            return;
        }
        List<Group> groups = groupsByAspect.computeIfAbsent(identity.aspect(), aspect -> new ArrayList<>());
        List<Group> connected = groups.stream()
                .filter(group -> !Collections.disjoint(group.values(), identity.values()))
                .toList();
        if (connected.isEmpty()) {
            if (groups.size() < MAX_GROUPS) {
                groups.add(new Group(location, new LinkedHashSet<>(identity.values())));
            }
            return;
        }
        connected.get(0).values().addAll(identity.values());
        for (Group other : connected.subList(1, connected.size())) {
            groups.remove(other);
            connected.get(0).values().addAll(other.values());
        }
    }
}
