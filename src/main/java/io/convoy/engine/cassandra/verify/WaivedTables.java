package io.convoy.engine.cassandra.verify;

import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.StepContext;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables that an operator has left out of the sample and of all passes. */
public final class WaivedTables {

    private static final String PREFIX = "table:";

    private WaivedTables() {}

    /** Returns their names as {@code keyspace.table}. It reads the waivers at once, instead of asking for each table. */
    public static Set<String> list(StepContext context) {
        return Stream.concat(
                        Waiver.listIn(context.notes()).stream()
                                .map(waiver -> waiver.objection().name()),
                        context.cluster().target().stream().flatMap(target -> target.waivers().keySet().stream()))
                .filter(name ->
                        name.startsWith(PREFIX) && !name.contains("@") && StepObjections.isWaived(context, name))
                .map(name -> name.substring(PREFIX.length()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
