package io.convoy.migration.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ClusterName;
import io.convoy.migration.execution.notes.Incident;
import io.convoy.migration.execution.notes.NetworkFault;
import io.convoy.migration.execution.notes.NetworkFault.Kind;
import io.convoy.migration.execution.notes.NetworkStatus;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.network.Connectivity.BrokenLink;
import io.convoy.migration.network.Connectivity.Host;
import io.convoy.migration.network.Connectivity.Server;
import io.convoy.migration.provision.PortProbe.PortState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NetworkDiagnosisTest {

    private static final List<Host> OLD =
            List.of(new Host("old-1", "127.0.1.1", "old"), new Host("old-2", "127.0.1.2", "old"));
    private static final List<Host> NEW =
            List.of(new Host("new-1", "127.0.2.1", "new"), new Host("new-2", "127.0.2.2", "new"));
    private static final List<Host> ALL =
            Stream.concat(OLD.stream(), NEW.stream()).toList();

    @Test
    void aSilentNodeThatItsPeersSeeDownIsDown() {
        NetworkFault fault = diagnoseOne(OLD.subList(0, 1), Optional.of(false), List.of());

        assertThat(fault.kind()).isEqualTo(Kind.NODE_DOWN);
        RunNotes notes = JsonNotes.empty();
        NetworkStatus.recordCheck(notes, List.of(fault), true, Instant.EPOCH);
        NetworkStatus.recordCheck(notes, List.of(fault), true, Instant.EPOCH.plus(Duration.ofMinutes(14)));
        assertThat(NetworkStatus.listConfirmed(notes).get(0).fault().remedy())
                .startsWith("Start")
                .doesNotContain("node lost");
        NetworkStatus.recordCheck(notes, List.of(fault), true, Instant.EPOCH.plus(Duration.ofMinutes(15)));
        assertThat(NetworkStatus.listConfirmed(notes).get(0).fault().remedy())
                .containsSubsequence("Start", "convoy node lost orders old-1");
    }

    @Test
    void convoyIsCutOffFromNodesThatTheirPeersSeeUpOrIfNoneAnswers() {
        assertThat(List.of(
                        diagnoseOne(OLD, Optional.of(true), List.of()), diagnoseOne(ALL, Optional.empty(), List.of())))
                .allSatisfy(fault -> {
                    assertThat(fault.kind()).isEqualTo(Kind.CONVOY_CUT_OFF);
                    assertThat(fault.description()).contains("old-1 (127.0.1.1)", "7199");
                    assertThat(fault.remedy()).doesNotContain("node lost");
                });
    }

    @Test
    void theSitesAreCutOffWhetherOrNotConvoyReachesBoth() {
        List<BrokenLink> links = OLD.stream()
                .flatMap(from -> NEW.stream().map(to -> new BrokenLink(from, to, 7000, "")))
                .toList();

        assertThat(diagnoseOne(List.of(), Optional.empty(), links).kind()).isEqualTo(Kind.SITES_CUT_OFF);
        assertThat(diagnoseOne(NEW, Optional.of(false), List.of()).kind()).isEqualTo(Kind.SITES_CUT_OFF);
    }

    @Test
    void oneClosedPortIsNamedWithItsDirection() {
        NetworkFault fault = diagnoseClosedPort("");

        assertThat(fault.kind()).isEqualTo(Kind.PORT_CLOSED);
        assertThat(fault.description())
                .containsSubsequence("old-1", "old-2", "cannot reach new-2", "7000")
                .doesNotContain("new-1");
    }

    @Test
    void aFaultCountsOnceItHasLastedAndStaysInTheEvidence() {
        RunNotes notes = JsonNotes.empty();
        NetworkStatus.recordCheck(notes, List.of(diagnoseClosedPort("")), true, Instant.ofEpochSecond(0));
        assertThat(NetworkStatus.listConfirmed(notes)).isEmpty();

        NetworkStatus.recordCheck(notes, List.of(diagnoseClosedPort("")), true, Instant.ofEpochSecond(20));
        assertThat(NetworkStatus.listConfirmed(notes)).hasSize(1);

        NetworkStatus.recordCheck(notes, List.of(), true, Instant.ofEpochSecond(50));
        assertThat(NetworkStatus.listConfirmed(notes)).isEmpty();
        assertThat(Incident.listIn(notes))
                .containsExactly(new Incident(
                        Instant.EPOCH,
                        Optional.of(Instant.ofEpochSecond(50)),
                        diagnoseClosedPort("").description()));
    }

    @Test
    void aFaultCountsAlthoughItsLinksBreakOneByOne() {
        RunNotes notes = JsonNotes.empty();
        NetworkStatus.recordCheck(
                notes,
                List.of(diagnoseOne(
                        List.of(), Optional.empty(), List.of(new BrokenLink(OLD.get(0), NEW.get(1), 7000, "")))),
                true,
                Instant.EPOCH);
        NetworkStatus.recordCheck(notes, List.of(diagnoseClosedPort("")), true, Instant.ofEpochSecond(20));

        assertThat(NetworkStatus.listConfirmed(notes)).hasSize(1);
    }

    @Test
    void replicasThatDoNotGrowAreNotRecordedAsAClosedPort() {
        assertThat(diagnoseClosedPort("7 bytes").description())
                .contains("copied nothing from new-2")
                .doesNotContain("closed", "cannot reach");
    }

    @Test
    void aCopyThatGrowsIsNoFault() {
        RunNotes notes = JsonNotes.empty();
        for (int second = 0; second < 100; second += 10) {
            NetworkStatus.recordCheck(
                    notes, List.of(diagnoseClosedPort(second + " bytes")), true, Instant.ofEpochSecond(second));
        }

        assertThat(Incident.listIn(notes)).isEmpty();
    }

    private static NetworkFault diagnoseClosedPort(String progress) {
        return diagnoseOne(
                List.of(),
                Optional.empty(),
                OLD.stream()
                        .map(from -> new BrokenLink(from, NEW.get(1), 7000, progress))
                        .toList());
    }

    private static NetworkFault diagnoseOne(
            List<Host> silent, Optional<Boolean> areUpForPeers, List<BrokenLink> links) {
        List<Server> servers = ALL.stream()
                .map(host -> silent.contains(host)
                        ? new Server(host, 7199, PortState.NO_ANSWER, areUpForPeers)
                        : new Server(host, 7199, PortState.OPEN, Optional.of(true)))
                .toList();
        List<NetworkFault> faults =
                new NetworkDiagnosis(new ClusterName("orders"), new Connectivity(servers, links)).findFaults();
        assertThat(faults).hasSize(1);
        return faults.get(0);
    }
}
