package io.convoy.engine.cassandra.nodes;

import io.convoy.engine.cassandra.clients.ApplicationScenario;
import io.convoy.lab.cassandraclients.LabAccounts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * A datacenter joins a real cluster, is rebuilt and verified despite failures, and leaves again. The tests share the
 * cluster, and each continues from the state that the previous one left.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(900)
@Tag("cassandra")
class DatacenterMoveIT {

    private final DatacenterMoveRig move = new DatacenterMoveRig();
    private final SourceClusterScenarios sourceCluster = new SourceClusterScenarios(move);
    private final DatacenterJoinScenarios join = new DatacenterJoinScenarios(move);
    private final NewDatacenterScenarios newDatacenter = new NewDatacenterScenarios(move);
    private final RebuildScenarios rebuilds = new RebuildScenarios(move);
    private final VerificationScenarios verifications = new VerificationScenarios(move);
    private final InterruptedRebuildScenarios interruptedRebuilds = new InterruptedRebuildScenarios(move);
    private final SchemaFreezeScenarios schemaFreezes = new SchemaFreezeScenarios(move);
    private final DatacenterDepartureScenarios departure = new DatacenterDepartureScenarios(move);

    @AfterAll
    void restoreTheSharedSource() {
        move.close();
    }

    @Test
    @Order(1)
    void preflightFindsWhatASecondDatacenterWouldBreak() {
        sourceCluster.assertPreflightFindsRisks();
    }

    @Test
    @Order(2)
    void anOldNodeIsNotDeletedWhenTheNameOfANewOneResolvesToIt() {
        sourceCluster.retireANameThatResolvesToAnOldNode();
    }

    @Test
    @Order(3)
    void hintsCountAsDeliveredAfterAQuietPeriod() {
        sourceCluster.awaitHintDelivery();
    }

    @Test
    @Order(4)
    void aDatacenterJoinsAndKeyspacesAreReplicatedToIt() {
        join.joinAndReplicate();
    }

    @Test
    @Order(5)
    void computedOwnershipEqualsCassandras() {
        newDatacenter.compareOwnership();
    }

    @Test
    @Order(6)
    void aRoleLimitedToTheOldDatacenterGainsAndLosesTheNewOne() {
        newDatacenter.extendAndRestrictARole();
    }

    @Test
    @Order(6)
    void eachApplicationIsProvenSeparately() {
        try (ApplicationScenario scenario = new ApplicationScenario(
                move.rig(),
                LabAccounts.applicationLogin(move.oldAddresses(), DatacenterMoveRig.OLD),
                LabAccounts.applicationLogin(move.newAddresses(), DatacenterMoveRig.NEW))) {
            scenario.assertEachIsProvenSeparately();
        }
    }

    @Test
    @Order(7)
    void aPlainRebuildLosesRowsOfAQuorumAndAConsistentRebuildDoesNot() {
        rebuilds.rebuildWithAStaleReplica();
    }

    @Test
    @Order(8)
    void theOldNodesMayLeaveOnceTheNewOnesHaveReloadedSeedsThatStay() {
        newDatacenter.addSeedsThatStay();
    }

    @Test
    @Order(9)
    void theSeedsOfAllNodesAreRead() {
        newDatacenter.checkSeeds();
    }

    @Test
    @Order(10)
    void theQuorumsAgreeAlthoughOneReplicaIsStale() {
        verifications.verifyWithAStaleReplica();
        verifications.continueAfterANight();
    }

    @Test
    @Order(11)
    void aDifferenceBetweenTheQuorumsIsFoundAndPulled() {
        verifications.verifyAfterAMissedDeletion();
    }

    @Test
    @Order(11)
    void aKeyspaceThatWasNeverRepairedNeedsNeitherAFullRepairNorAWaiver() {
        verifications.verifyAKeyspaceThatWasNeverRepaired();
    }

    @Test
    @Order(12)
    @Tag("release")
    void aRebuildWaitsForAKilledTargetAndThenCompletes() {
        interruptedRebuilds.killATarget();
    }

    @Test
    @Order(13)
    @Tag("release")
    void otherSourcesReplaceOneThatIsKilledInARebuild() {
        interruptedRebuilds.killASource();
    }

    @Test
    @Order(14)
    @Tag("release")
    void anotherInstanceFollowsARunningRebuild() {
        interruptedRebuilds.handOverToAnotherInstance();
    }

    @Test
    @Order(15)
    void aDamagedFileIsFoundWhereAPlainRebuildCopiesIt() {
        rebuilds.rebuildFromADamagedFile();
    }

    @Test
    @Order(16)
    @Tag("release")
    void aVerificationEndsWhileTablesAreCreatedAndDropped() {
        verifications.verifyBesideTemporaryTables();
    }

    @Test
    @Order(17)
    void aTunedStreamLimitIsAppliedAndThenRestored() {
        rebuilds.rebuildWithAStreamLimit();
    }

    @Test
    @Order(18)
    void severalSourcesStreamAtOnceIfEachRangeHasOneReplica() {
        rebuilds.rebuildWithOneReplica();
    }

    @Test
    @Order(19)
    void guardrailsProtectTablesOnEveryNodeAndAreRestored() {
        schemaFreezes.enforceAndRestoreGuardrails();
    }

    @Test
    @Order(20)
    void aDropFailsAPlainRebuildAndTheFreezePreventsIt() throws Exception {
        schemaFreezes.dropATableDuringARebuild();
    }

    @Test
    @Order(21)
    void aPlainRebuildRevivesTruncatedRowsAndTheFreezePreventsIt() throws Exception {
        schemaFreezes.truncateATableDuringARebuild();
    }

    @Test
    @Order(22)
    void aTruncationInAGapOfTheFreezeNeedsNoSecondCopy() {
        schemaFreezes.truncateATableInAGap();
    }

    @Test
    @Order(23)
    @Tag("nightly")
    void aChangedAddressRepeatsNeitherTheRebuildNorTheComparison() throws Exception {
        new ChangedAddressScenarios(move).changeAnAddressAfterTheRebuildAndTheComparison();
    }

    @Test
    @Order(23)
    void realServersKeepTheContractOfTheSimulation() {
        rebuilds.verifyConnectionContract();
    }

    @Test
    @Order(24)
    void aClientThatIsStillConnectedIsNamed() {
        departure.proveNoClients();
    }

    @Test
    @Order(25)
    void theDatacenterLeavesAgain() {
        departure.removeTheDatacenter();
    }
}
