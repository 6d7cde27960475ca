package io.convoy.engine.kafka.applications;

import static io.convoy.engine.kafka.applications.FakeClusterPair.NEW;
import static io.convoy.engine.kafka.applications.FakeClusterPair.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.StepId;
import io.convoy.migration.execution.applications.ApplicationStatus.State;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications.Scope;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CutoverSummaryTest {

    private final CutoverRig rig = new CutoverRig(Optional.of(""), "orders");

    @BeforeEach
    void startAConsumerThatCommitsNothingInTheDestination() {
        rig.scope = Scope.READERS;
        rig.declare("shop, writes: [orders]", "mail, groups: [mail]", "search, groups: [search]");
        List.of("mail", "search").forEach(group -> rig.clusters.read(OLD, group, "orders"));
        rig.poll();
        rig.clusters.write(OLD, "orders", 5);
        rig.clusters.copyAll();
        rig.clusters.read(OLD, "mail", "orders");
        rig.answer("mail", "STOP");
        rig.clusters.leave(OLD, "mail");
        rig.answer("mail", "START");
        rig.clusters.read(NEW, "mail", "orders");
        rig.clusters.write(NEW, "orders", 5);
    }

    @Test
    void onlyTheApplicationInTroubleIsShownAlsoAfterTheStepIsAnswered() {
        Outcome.NeedsOperator outcome = (Outcome.NeedsOperator) rig.settle();

        assertThat(outcome.progress().detail() + outcome.request().instructions())
                .doesNotContain("shop", "search");
        assertThat(outcome.request().instructions().get(0))
                .startsWith("mail: ")
                .endsWith("--application mail --go-back");
        rig.confirmation = Optional.of("yes");
        assertThat(rig.settle().conditions()).extracting(Condition::subject).contains("application:mail");
    }

    @Test
    void anApplicationThatWentBackIsNotDoneAndThePointOfNoReturnNamesIt() {
        rig.goBack("mail");
        rig.confirmation = Optional.of("yes");

        assertThat(rig.move("mail", "orders", NEW, OLD)).isInstanceOf(Outcome.Done.class);

        assertThat(List.of("mail", "shop", "search"))
                .allMatch(name -> rig.status(name).state() == State.WAITING);
        assertThat(GateBriefing.find(rig.nextContext().notes(), new StepId("120-point-of-no-return"))
                        .orElseThrow()
                        .lines())
                .containsExactly("Went back, and must still move: mail");
    }
}
