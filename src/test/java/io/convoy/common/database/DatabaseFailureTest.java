package io.convoy.common.database;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.PersistenceException;
import jakarta.transaction.RollbackException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseFailureTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"08006", "25006", "28000", "28P01", "3D000", "40P01", "53100", "53300", "57P01", "58030", "XX000"
            })
    void serverSideFailuresCountAsDatabaseFailures(String state) {
        SQLException failure = new SQLException("It cannot", state);

        assertThat(DatabaseFailure.findIn(new IllegalStateException(new PersistenceException(failure))))
                .contains(new DatabaseFailure(failure));
    }

    @ParameterizedTest
    @ValueSource(strings = {"22001", "23505", "42P01"})
    void anInvalidStatementIsNotADatabaseFailure(String state) {
        assertThat(DatabaseFailure.findIn(new PersistenceException(new SQLException("Wrong", state))))
                .isEmpty();
    }

    @Test
    void anExhaustedPoolIsADatabaseFailure() {
        assertThat(DatabaseFailure.findIn(new SQLException("Acquisition timeout")))
                .isPresent();
    }

    @Test
    void aFailureSuppressedByACommitIsFound() {
        RollbackException rollback = new RollbackException("Could not commit");
        SQLException failure = new SQLException("It went away", "08006");
        rollback.addSuppressed(new IllegalStateException(failure));

        assertThat(DatabaseFailure.findIn(rollback)).contains(new DatabaseFailure(failure));
    }

    @Test
    void anUnrelatedExceptionIsNotADatabaseFailure() {
        assertThat(DatabaseFailure.findIn(new IllegalStateException("The node is down", new RuntimeException())))
                .isEmpty();
    }

    @Test
    void aFailureIsDescribedInOneLine() {
        SQLException failure = new SQLException("could not extend file\n  Hint: Check free disk space.", "53100");

        assertThat(new DatabaseFailure(failure).reason()).isEqualTo("could not extend file");
    }

    @ParameterizedTest
    @CsvSource({"40P01,true", "23505,true", "23502,false", "53100,false"})
    void aDeadlockOrDuplicateKeyIsAConflict(String state, boolean isConflict) {
        assertThat(DatabaseFailure.isConflict(new PersistenceException(new SQLException("Failed", state))))
                .isEqualTo(isConflict);
    }
}
