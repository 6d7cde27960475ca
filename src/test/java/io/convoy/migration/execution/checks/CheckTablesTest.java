package io.convoy.migration.execution.checks;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.convoy.engine.kafka.guards.MirrorRollbackGuard;
import io.convoy.migration.execution.guard.Check;
import io.convoy.migration.execution.guard.CheckRow;
import io.convoy.migration.execution.guard.CheckTable;
import io.convoy.simulation.Beans;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CheckTablesTest {

    private static final List<Class<?>> BEANS = Stream.of("io.convoy.engine", "io.convoy.migration")
            .flatMap(name -> Beans.scanPackage(name).stream())
            .filter(Check.class::isAssignableFrom)
            .toList();

    private record GuardlessTable(CheckTable table) implements CheckTable {
        @Override
        public List<String> strategies() {
            return table.strategies();
        }

        @Override
        public boolean mayPlan(Class<?> stepType) {
            return table.mayPlan(stepType);
        }

        @Override
        public List<CheckRow> rows() {
            return table.rows().stream()
                    .filter(row -> row.type() != MirrorRollbackGuard.class)
                    .toList();
        }
    }

    @Test
    void theServersTablesAreComplete() {
        assertThatCode(() -> CheckTables.verify(TestChecks.TABLES, BEANS)).doesNotThrowAnyException();
    }

    @Test
    void aDestructiveStepWithoutAGuardStopsTheStartAlthoughAnotherStrategyGuardsIt() {
        List<CheckTable> tables =
                TestChecks.TABLES.stream().<CheckTable>map(GuardlessTable::new).toList();

        assertThatIllegalStateException()
                .isThrownBy(() -> CheckTables.verify(tables, BEANS))
                .withMessageContaining("clear-destination has no guard in kafka-mirror-maker")
                .withMessageContaining("MirrorRollbackGuard has no row")
                .withMessageNotContaining("kafka-drain-out");
    }

    @Test
    void aRowWithoutABeanStopsTheStart() {
        assertThatIllegalStateException()
                .isThrownBy(() -> CheckTables.verify(TestChecks.TABLES, List.of()))
                .withMessageContaining("LastPassGuard is not a bean");
    }
}
