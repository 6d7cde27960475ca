package io.convoy.inventory.tools;

import io.convoy.inventory.foreign.Part;
import io.convoy.inventory.foreign.Regions;
import io.convoy.inventory.foreign.Tags;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.EnvironmentWords;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.Gathering;
import io.convoy.inventory.gathering.Kinds;
import io.convoy.inventory.model.Quoted;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A virtual machine as its cloud provider describes it. Only its name and tags can show whether it is a node, and of
 * which cluster.
 *
 * @param name the machine's own name; if it is empty, the {@code Name} tag is used
 * @param module the Terraform module that created the machine, whose name may indicate the environment
 */
record Machines(String provider, Part name, Part address, Part zone, Part type, Tags tags, String module) {

    /** Matches the numbered suffix that distinguishes the machines of one cluster. */
    private static final String NUMBER = "([-_.]*(node|broker|server|host|instance|vm|member)?[-_.]*\\d+)";

    /**
     * Adds a row for each machine. Machines that were created together often share a name, and are then identified by
     * their addresses.
     */
    static void addTo(Gathering gathering, List<Machines> machines) {
        Map<String, Long> names =
                machines.stream().collect(Collectors.groupingBy(Machines::called, Collectors.counting()));
        machines.forEach(machine -> machine.addTo(gathering, names.getOrDefault(machine.called(), 0L) == 1));
    }

    private String called() {
        return name.text().isEmpty() ? tags.name() : name.text();
    }

    private void addTo(Gathering gathering, boolean isOnlyOne) {
        String called = called();
        Optional<String> kind = Kinds.in(called).or(tags::kind);
        if (kind.isEmpty()) {
            gathering
                    .problems()
                    .notes()
                    .left(
                            address.place(),
                            "machine " + Quoted.of(called)
                                    + ": neither its name nor a tag mentions cassandra or kafka");
            return;
        }
        FactRow row = FactRow.ofTool(address.place())
                .with(Column.KIND, kind.get())
                .with(Column.HOST, isOnlyOne || address.text().isEmpty() ? called : "")
                .with(Column.ADDRESS, address.place(), address.text())
                .with(Column.NODE_SIZE, type.text().replaceFirst(".*/", ""));
        tags.copyTo(row);
        String place = zone.text().replaceFirst(".*/", "");
        Regions.copyFrom(place, row);
        row.with(Column.PROVIDER, provider)
                .with(Column.REGION, Regions.region(place))
                .with(Column.RACK, place);
        gathering.guess(row, Column.CLUSTER, clusterOf(called, place), "no tag names a cluster, but the name may");
        EnvironmentWords.in(module)
                .ifPresent(environment ->
                        gathering.guess(row, Column.ENVIRONMENT, environment, "inferred from the Terraform module's name"));
        gathering.add(row);
    }

    /** Derives a cluster name by removing the zone and the node's number from the machine's name. */
    private static String clusterOf(String called, String zone) {
        String letter = zone.matches(".*\\d-?[a-z]") ? "|[-_.]\\d?" + zone.charAt(zone.length() - 1) : "";
        String name =
                (zone.isEmpty() ? called : called.replace(zone, "")).replaceFirst("(" + NUMBER + letter + ")+$", "");
        return name.replaceAll("([-_.])[-_.]+", "$1").replaceFirst("[-_.]((node|broker|server|host)s?)?$", "");
    }
}
