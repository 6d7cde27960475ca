package io.convoy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Migrates the database of every release, and reads it without a server. */
@Tag("slow")
class StoredFormatsTest {

    private static final String ROW_COUNTS = """
            select (select count(*) from cluster) as clusters, (select count(*) from plan) as plans,
              (select count(*) from run) as runs, (select count(*) from step_attempt) as attempts,
              (select count(*) from audit_entry) as entries
            """;

    @ParameterizedTest
    @MethodSource("io.convoy.compatibility.Release#all")
    void theMigratedDatabaseKeepsItsRowsPlansAndStepMemory(Release release) throws Exception {
        FixtureDatabase database = new FixtureDatabase(release, "migrated");
        List<JsonNode> rowCounts = database.query(ROW_COUNTS);

        database.upgrade();

        assertThat(database.query(ROW_COUNTS)).isEqualTo(rowCounts);
        release.assertExplained("formats", StoredDocuments.findLosses(release, database));
    }
}
