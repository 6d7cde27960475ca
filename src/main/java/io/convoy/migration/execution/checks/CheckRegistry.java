package io.convoy.migration.execution.checks;

import io.convoy.migration.execution.guard.Check;
import io.convoy.migration.execution.guard.CheckRow;
import io.convoy.migration.execution.guard.CheckTable;
import io.convoy.migration.execution.guard.Checks;
import io.quarkus.arc.All;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Joins the {@link CheckTable}s with the beans that they name. It finds the beans at their first use, because some of them call other checks. */
@Singleton
final class CheckRegistry implements Checks {

    private final List<CheckTable> tables;
    private final Instance<Check> beans;
    private final Map<String, List<CheckRow>> rowsByStrategy = new ConcurrentHashMap<>();
    private final Map<Class<?>, Check> checksByType = new ConcurrentHashMap<>();

    CheckRegistry(@All List<CheckTable> tables, @Any Instance<Check> beans) {
        this.tables = tables;
        this.beans = beans;
    }

    void verifyAtStart(@Observes StartupEvent event) {
        CheckTables.verify(tables, beans.stream().<Class<?>>map(Check::getClass).toList());
    }

    @Override
    public List<CheckRow> listRows(String strategy) {
        return rowsByStrategy.computeIfAbsent(strategy, name -> CheckTables.listRows(tables, name));
    }

    @Override
    public Check getCheck(CheckRow row) {
        return checksByType.computeIfAbsent(
                row.type(),
                type -> beans.stream().filter(type::isInstance).findFirst().orElseThrow());
    }
}
