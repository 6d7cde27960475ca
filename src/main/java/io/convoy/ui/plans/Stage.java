package io.convoy.ui.plans;

import io.convoy.plan.model.Overview;
import java.util.List;
import java.util.stream.Stream;

/** The datacenters of a cluster before, during or after its migration. */
record Stage(String title, List<Side> sides) {

    /** A datacenter, and whether the plan creates it. */
    record Side(Overview.Site site, boolean created) {}

    static List<Stage> of(Overview overview) {
        List<Side> before =
                overview.before().stream().map(site -> new Side(site, false)).toList();
        List<Side> after = overview.after().stream()
                .map(site -> new Side(site, !overview.before().contains(site)))
                .toList();
        return List.of(
                new Stage("Before", before),
                new Stage(
                        "While it moves",
                        Stream.concat(before.stream(), after.stream())
                                .distinct()
                                .toList()),
                new Stage("After", after));
    }
}
