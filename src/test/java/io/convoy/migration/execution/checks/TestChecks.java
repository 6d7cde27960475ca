package io.convoy.migration.execution.checks;

import io.convoy.CompiledClasses;
import io.convoy.migration.execution.guard.Check;
import io.convoy.migration.execution.guard.CheckRow;
import io.convoy.migration.execution.guard.CheckTable;
import io.convoy.migration.execution.guard.Checks;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.ClusterIdentity;
import io.convoy.migration.execution.guard.DowntimeBound;
import io.convoy.migration.execution.guard.PeriodicCheck;
import io.convoy.migration.execution.guard.RunWatchers;
import io.convoy.migration.execution.guard.StepPrelude;
import io.convoy.migration.execution.guard.StepSelector;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies the production tables to the checks that a test supplies. A check without a row applies to every step, or to every gate. */
public final class TestChecks implements Checks {

    static final List<CheckTable> TABLES = CompiledClasses.listMentioning("classes", CheckTable.class).stream()
            .filter(type -> CheckTable.class.isAssignableFrom(type) && !type.isInterface())
            .map(TestChecks::createWithoutConnections)
            .map(CheckTable.class::cast)
            .toList();
    static final List<String> STRATEGIES = TABLES.stream()
            .flatMap(table -> table.strategies().stream())
            .distinct()
            .sorted()
            .toList();

    private static final List<CheckRow> ALL_ROWS =
            TABLES.stream().flatMap(table -> table.rows().stream()).toList();
    private static final Map<String, List<CheckRow>> ROWS_BY_STRATEGY =
            STRATEGIES.stream().collect(Collectors.toMap(name -> name, name -> CheckTables.listRows(TABLES, name)));

    private final Map<Class<?>, Check> listed = new HashMap<>();
    private final IdentityHashMap<CheckRow, Check> unlisted = new IdentityHashMap<>();
    private final List<CheckRow> addedRows = new ArrayList<>();

    private TestChecks(List<? extends Check> checks) {
        checks.forEach(this::add);
        if (checks.stream().noneMatch(ClusterIdentity.class::isInstance)) {
            add((ClusterIdentity) (position, context) -> true);
        }
    }

    public static Checks of(List<? extends Check> checks) {
        return new TestChecks(checks);
    }

    public static Checks of(Check... checks) {
        return of(List.of(checks));
    }

    /** Lists the production rows that apply at the position. */
    public static Stream<CheckRow> listRowsAt(Position position) {
        return listProductionRows(position.plan().strategy()).filter(row -> row.appliesAt(position));
    }

    public static boolean applies(Class<? extends Check> kind, Check check, Position position) {
        return of(check).list(kind, position).contains(check);
    }

    /** Calls a precondition or preparation if it applies. */
    public static Optional<Outcome> check(StepPrelude prelude, Position position, StepContext context) {
        return applies(StepPrelude.class, prelude, position) ? prelude.check(position, context) : Optional.empty();
    }

    /** Calls a task or watcher as the runner does, and returns its finding or its failure. */
    public static Optional<Outcome> poll(PeriodicCheck check, Position position, StepContext context) {
        return RunWatchers.watch(of(check), position, context).orElseThrow().findings().stream()
                .findFirst();
    }

    @Override
    public List<CheckRow> listRows(String strategy) {
        return Stream.concat(
                        listProductionRows(strategy).filter(row -> listed.containsKey(row.type())), addedRows.stream())
                .toList();
    }

    @Override
    public Check getCheck(CheckRow row) {
        return Objects.requireNonNull(unlisted.containsKey(row) ? unlisted.get(row) : listed.get(row.type()));
    }

    /** A plan that a test has made up gets the rows of all strategies. */
    private static Stream<CheckRow> listProductionRows(String strategy) {
        return ROWS_BY_STRATEGY.getOrDefault(strategy, ALL_ROWS).stream();
    }

    private void add(Check check) {
        ALL_ROWS.stream()
                .map(CheckRow::type)
                .filter(type -> type.isInstance(check))
                .findFirst()
                .ifPresentOrElse(type -> listed.put(type, check), () -> CheckTables.KINDS.stream()
                        .filter(kind -> kind.isInstance(check))
                        .forEach(kind -> addRow(kind, check)));
    }

    private void addRow(Class<? extends Check> kind, Check check) {
        CheckRow row = new CheckRow(
                kind,
                check.getClass(),
                kind == DowntimeBound.class ? CheckRow.FORWARD : CheckRow.BOTH,
                kind == ClientGateProof.class ? StepSelector.GATES : StepSelector.ALL_STEPS,
                Optional.empty(),
                Set.of());
        addedRows.add(row);
        unlisted.put(row, check);
    }

    /** Uses the first constructor that only stores its arguments. */
    public static Object createWithoutConnections(Class<?> type) {
        AssertionError failure = new AssertionError("Cannot create " + type);
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            try {
                constructor.setAccessible(true);
                return constructor.newInstance(new Object[constructor.getParameterCount()]);
            } catch (ReflectiveOperationException e) {
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }
}
