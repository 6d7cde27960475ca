package io.convoy.migration.plan.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.SamplePlans;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlanRisksTest {
    @Test
    void eachRiskHasItsLineAndTheWorstComesFirst() {
        List<Finding> findings = Stream.of("canary", "network", "acks", "client reports", "ACLs", "client libraries")
                .map(subject -> new Finding(Finding.Severity.WARNING, subject, "x", "y"))
                .toList();

        assertThat(PlanRisks.describe(
                        SamplePlans.of(SamplePlans.gate("010-a", "A?")).withFindings(findings)))
                .containsExactly(
                        "Data (client libraries): x",
                        "Data (acks): x",
                        "Access (ACLs): x",
                        "Outage (client reports): x",
                        "Outage (network): x",
                        "Other (canary): x");
    }

    @Test
    void deletedRowsThatCanReturnLeadAStoredPlanAlthoughTheyAreANote() throws IOException {
        ChangePlan plan = PlanSerializer.fromYaml(Files.readString(Path.of("changeplans/demo/orders.yaml")));

        assertThat(PlanRisks.describe(plan))
                .extracting(line -> line.substring(0, line.indexOf(':')))
                .containsExactly("Data (deleted rows)", "Outage (quiet time)");
    }

    @Test
    void onlyWhatWasFoundInTheClustersOwnDataAndClientsIsARisk() throws IOException {
        ChangePlan kafka = SamplePlans.read("demo/clicks")
                .withFindings(List.of(new Finding(Finding.Severity.WARNING, "acks", "Seen in orders.", "")));

        assertThat(PlanRisks.describe(kafka)).containsExactly("Data (acks): Seen in orders.");
        assertThat(PlanRisks.listGeneralWarnings(kafka)).contains("acks", "network");
        assertThat(PlanRisks.describe(SamplePlans.read("k8ssandra/orders")))
                .noneMatch(line -> line.contains("system_"));
    }
}
