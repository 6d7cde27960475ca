package io.convoy.reporting.customer;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.inventory.applications.ApplicationsReader;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.OperatorRequest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OwnerTasksTest {

    @Test
    void anOwnerLearnsOfTheirOwnGroupThatMustLeaveTheSource() {
        String title = "Remove the old addresses from the consumers";
        OperatorRequest request = OperatorRequest.ofAction(title, List.of())
                .withObjectionsOf(OperatorRequest.ofCorrection(
                        "",
                        List.of(),
                        List.of(
                                StepObjection.waivable("group", "mail-eu", "1 member"),
                                StepObjection.waivable("group", "rival", "2 members"))));

        OwnerTasks tasks = new OwnerTasks(
                ApplicationsReader.read("applications: [{name: mail, clusters: '*', groups: 'mail-*'}]"),
                List.of(),
                Optional.of(request));

        assertThat(tasks.findStatus()).contains("Waiting for your consumers");
        assertThat(tasks.listTasks())
                .extracting(task -> task.title() + ". " + task.detail())
                .containsExactly(title + ". Group mail-eu: 1 member");
    }
}
