package io.convoy.migration.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterProfile;
import io.convoy.inventory.model.CountedNodes;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Environment;
import io.convoy.inventory.model.Owner;
import io.convoy.inventory.model.Ownership;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the retirement rules that apply to the nodes of every engine, also on retries. */
class RetireNodesHandlerTest {

    private static final RetireNodes STEP =
            new RetireNodes("old", "cassandra", "5.0.9", List.of(node("one"), node("two")));

    private final Set<String> existing = new TreeSet<>(Set.of("one", "two"));
    private final Set<String> members = new HashSet<>();
    private final List<Difference> differences = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();
    private boolean byHand;
    private Optional<String> confirmation = Optional.empty();

    @Test
    void aNodeThatIsStillAMemberIsNeverDeletedDespiteRetries() {
        members.add("two");

        for (int attempt = 0; attempt < 5; attempt++) {
            assertThat(advance()).isInstanceOf(Outcome.Blocked.class);
        }

        assertThat(existing).containsExactly("one", "two");
    }

    @Test
    void aNodeWhoseSoftwareNoCheckKnowsIsNotDeleted() {
        NodeMembershipCheck unrelated = new Members() {
            @Override
            public boolean supportsSoftware(String software) {
                return false;
            }
        };

        assertThatIllegalStateException().isThrownBy(() -> advance(unrelated)).withMessageContaining("node one");
        assertThat(existing).containsExactly("one", "two");
    }

    @Test
    void eachNodeIsCheckedAgainRightBeforeItsDeletion() {
        NodeMembershipCheck late = new Members() {
            @Override
            public Optional<Outcome> findDeletionObstacle(
                    StepContext context, RetireNodes step, List<PlannedNode> nodes) {
                // Something comes to the second node while the first one is being discarded.
                if (!existing.contains("one")) {
                    members.add("two");
                }
                return super.findDeletionObstacle(context, step, nodes);
            }
        };

        assertThat(advance(late)).isInstanceOf(Outcome.Blocked.class);

        assertThat(existing).containsExactly("two");
        assertThat(asked).containsExactly("one+two", "one", "two");
    }

    @Test
    void theStepIsNotDoneIfAManuallyStoppedNodeHasBecomeAMemberAgain() {
        NodeMembershipCheck late = new Members() {
            @Override
            public Optional<Outcome> withdrawNodes(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
                members.add("two");
                existing.clear();
                return Optional.empty();
            }
        };

        assertThat(advance(late)).isInstanceOf(Outcome.Blocked.class);
    }

    @Test
    void nothingIsDeletedWhileTheClusterDiffersFromItsPlan() {
        differences.add(new Difference("broker 9", "new", "no broker of this number"));

        assertThat(advance()).isInstanceOfSatisfying(Outcome.Blocked.class, blocked -> assertThat(blocked.reason())
                .startsWith("No node was deleted. ")
                .contains("broker 9 is new"));
        assertThat(existing).hasSize(2);
    }

    @Test
    void votesAreRemovedAfterDifferencesAreAcceptedAndBeforeANodeIsDeleted() {
        Outcome stopping = Outcome.waiting("one stops, before it loses its vote", Duration.ZERO);
        NodeMembershipCheck voters = new Members() {
            @Override
            public Optional<Outcome> withdrawNodes(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
                asked.add("votes");
                return Optional.of(stopping);
            }
        };
        differences.add(new Difference("broker 9", "new", "no broker of this number"));

        assertThat(advance(voters)).isInstanceOf(Outcome.Blocked.class);
        assertThat(asked).doesNotContain("votes");

        differences.clear();
        assertThat(advance(voters)).isEqualTo(stopping);
        assertThat(existing).hasSize(2);
    }

    @Test
    void stoppedNodesAreCheckedTogetherHoweverManyThereAre() {
        byHand = true;
        existing.clear();

        assertThat(advance()).isInstanceOf(Outcome.NeedsOperator.class);
        assertThat(asked).containsExactly("one+two");
    }

    @Test
    void unusedNodesAreDeleted() {
        assertThat(advance()).isInstanceOf(Outcome.Done.class);
        assertThat(existing).isEmpty();
        assertThat(advance()).as("once more").isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aDeletionByHandNeedsBothAStoppedNodeAndAConfirmation() {
        byHand = true;
        confirmation = Optional.of("wiped (ann)");
        assertThat(advance()).as("confirmed, but still running").isInstanceOf(Outcome.NeedsOperator.class);

        existing.clear();
        confirmation = Optional.empty();
        assertThat(advance()).as("stopped, but not confirmed").isInstanceOf(Outcome.NeedsOperator.class);

        confirmation = Optional.of("wiped (ann)");
        assertThat(advance()).isInstanceOfSatisfying(Outcome.Done.class, done -> assertThat(done.evidence())
                .anyMatch(line -> line.contains("wiped (ann)")));
    }

    private Outcome advance() {
        return advance(new Members());
    }

    private Outcome advance(NodeMembershipCheck membership) {
        Instant now = Instant.EPOCH;
        return RetireHandlerFactory.create(new FakeProvisioner(), membership, run -> differences)
                .advance(
                        STEP,
                        new StepContext(
                                new RunId(new UUID(0, 1)),
                                new StepId("retire"),
                                RunState.Direction.FORWARD,
                                cluster(),
                                1,
                                now,
                                now,
                                confirmation,
                                JsonNotes.empty()));
    }

    private static Cluster cluster() {
        Ownership unowned = new Ownership(Environment.DEVELOPMENT, "standard", Owner.UNKNOWN, Map.of());
        CountedNodes two = new CountedNodes(List.of(new CountedNodes.Group("r1", 2, Optional.empty())));
        return new CassandraCluster(
                new ClusterProfile(new ClusterName("orders"), "5.0.9", unowned, Optional.empty()),
                List.of(new Datacenter("old", "lab", "here", two)),
                Optional.empty(),
                Optional.empty());
    }

    private static PlannedNode node(String name) {
        return new PlannedNode(name, "r1", Optional.empty(), Optional.empty(), Optional.empty());
    }

    private class Members implements NodeMembershipCheck {

        @Override
        public boolean supportsSoftware(String software) {
            return software.equals("cassandra");
        }

        @Override
        public NodeIdentity identifyNode(StepContext context, RetireNodes step, PlannedNode node, String address) {
            throw new AssertionError("The nodes have no addresses");
        }

        @Override
        public List<String> listDownMembers(StepContext context, RetireNodes step) {
            return List.of();
        }

        @Override
        public Optional<Outcome> findDeletionObstacle(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
            asked.add(String.join("+", nodes.stream().map(PlannedNode::name).toList()));
            return nodes.stream()
                    .filter(node -> members.contains(node.name()))
                    .findFirst()
                    .map(node -> new Outcome.Blocked(
                            RunCode.NODE_STILL_MEMBER, node.name() + " is a member", Duration.ZERO));
        }
    }

    private final class FakeProvisioner implements Provisioner {

        @Override
        public ProvisionState readState(NodeOrder order) {
            ProvisionState notRunning = byHand ? new ProvisionState.Stopped("") : new ProvisionState.Absent();
            return existing.contains(order.node()) ? new ProvisionState.Present("") : notRunning;
        }

        @Override
        public ProvisionState provide(NodeOrder order) {
            return readState(order);
        }

        @Override
        public ProvisionState stop(NodeOrder order) {
            return readState(order);
        }

        @Override
        public ProvisionState retireUnchecked(NodeOrder order) {
            if (byHand) {
                return new ProvisionState.ActionRequired("Delete " + order.node(), true);
            }
            existing.remove(order.node());
            return readState(order);
        }
    }
}
