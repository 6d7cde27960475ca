package io.convoy.migration.execution.checks;

import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.guard.Check;
import io.convoy.migration.execution.guard.CheckRow;
import io.convoy.migration.execution.guard.CheckTable;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.ClusterIdentity;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.DowntimeBound;
import io.convoy.migration.execution.guard.HandlerDecorator;
import io.convoy.migration.execution.guard.OutcomeReviewer;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.guard.StepPrelude;
import io.convoy.migration.plan.model.DestroysData;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTypes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Combines and verifies the {@link CheckTable}s. */
final class CheckTables {

    /** The kinds of check, in the order in which a poll calls them. */
    static final List<Class<? extends Check>> KINDS = List.of(
            StepPrelude.class,
            DeletionGuard.class,
            ClientGateProof.class,
            HandlerDecorator.class,
            ClusterIdentity.class,
            BackgroundTask.class,
            RunWatcher.class,
            OutcomeReviewer.class,
            DowntimeBound.class);

    private CheckTables() {}

    static List<CheckRow> listRows(List<CheckTable> tables, String strategy) {
        return tables.stream()
                .filter(table ->
                        table.strategies().isEmpty() || table.strategies().contains(strategy))
                .sorted(Comparator.comparing(
                                (CheckTable table) -> !table.strategies().isEmpty())
                        .thenComparing(table -> -table.strategies().size()))
                .flatMap(table -> table.rows().stream())
                .toList();
    }

    /** Throws an exception if a destructive step has no guard, a check has no row, or a row has no bean. */
    static void verify(List<CheckTable> tables, List<Class<?>> beanTypes) {
        List<CheckRow> rows =
                tables.stream().flatMap(table -> table.rows().stream()).toList();
        List<String> faults = new ArrayList<>();
        for (Class<?> step : StepTypes.allTypes()) {
            if (step.isAnnotationPresent(DestroysData.class)) {
                tables.stream()
                        .filter(table -> table.mayPlan(step))
                        .flatMap(table -> table.strategies().stream())
                        .filter(strategy -> listRows(tables, strategy).stream()
                                .noneMatch(row -> row.kind() == DeletionGuard.class
                                        && row.steps().types().contains(step)))
                        .forEach(strategy -> faults.add(Step.tagOf(step) + " has no guard in " + strategy));
            }
        }
        for (Class<?> bean : beanTypes) {
            KINDS.stream()
                    .filter(kind -> kind.isAssignableFrom(bean)
                            && rows.stream()
                                    .noneMatch(row -> kind.isAssignableFrom(row.kind())
                                            && row.type().isAssignableFrom(bean)))
                    .forEach(kind -> faults.add(bean.getSimpleName() + " has no row as a " + kind.getSimpleName()));
        }
        rows.stream()
                .filter(row -> beanTypes.stream().noneMatch(row.type()::isAssignableFrom))
                .forEach(row -> faults.add(row.type().getSimpleName() + " is not a bean"));
        if (!faults.isEmpty()) {
            throw new IllegalStateException("The tables of checks are incomplete: " + String.join("; ", faults));
        }
    }
}
