package io.convoy.engine.kafka.simulation.twoclusters;

import static io.convoy.simulation.search.Fault.DURATION;

import io.convoy.migration.execution.applications.ApplicationRow;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Choice;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;

/** What clients and their owners do besides following Convoy's requests. */
record ClientFaults(Estate estate, Workload workload, Owners owners) {

    private static final Choice CLIENT = Choice.of("client", "archive", "mail", "shop", "gateway", "billing", "search");
    private static final Choice IDLE_CLIENT = Choice.of("client", "archive", "mail", "archive", "mail", "gateway");
    private static final Choice IDLE_TIME = Choice.of(DURATION.name(), "1m", "40m", "4h", "4h", "30h");
    private static final Choice READER = Choice.of("client", "archive", "mail", "archive", "mail", "billing");
    private static final Choice LAG_TIME = Choice.of(DURATION.name(), "1m", "40m", "4h", "4h", "4h");
    private static final Choice CAUSE = Choice.of("by", "firewall", "crash");
    private static final Choice ROW = Choice.of("row", 0, 1, 2, 3);
    private static final Choice RECORDS = Choice.of("records", 1_200, 200);

    static boolean needsBoard(Fault fault) {
        return fault.parameters().contains(ROW);
    }

    List<Fault> list() {
        List<Fault> faults = new ArrayList<>(List.of(
                Fault.of("idle", chosen -> interrupt(chosen, client -> client.idleness), IDLE_CLIENT, IDLE_TIME),
                Fault.of(
                        "break-client",
                        chosen -> interrupt(
                                chosen,
                                client -> chosen.is(CAUSE, "crash") && client.hasGroup()
                                        ? client.crashLoop
                                        : client.cutFromDestination),
                        CLIENT,
                        CAUSE,
                        DURATION),
                Fault.of(
                        "write-undeclared",
                        chosen -> estate.findClient("mail").orElseThrow().undeclaredOutput = Optional.of(Estate.AUDIT)),
                Fault.of(
                        "burst",
                        chosen -> workload.write(estate.findClient("gateway").orElseThrow(), chosen.number(RECORDS)),
                        RECORDS)));
        if (estate.options.hasApplications()) {
            faults.addAll(List.of(
                    Fault.of(
                            "go-back",
                            chosen -> pickRow(chosen, row -> row.goBackRefusal().isEmpty())
                                    .ifPresent(owners::askToGoBack),
                            ROW),
                    Fault.of("remove-application", this::removeApplication, ROW)));
        }
        return faults;
    }

    List<Fault> listIndependent() {
        return List.of(Fault.of("lag", chosen -> interrupt(chosen, client -> client.lag), READER, LAG_TIME));
    }

    List<Fault> listScripted(ConvoyLink link) {
        return List.of(
                Fault.of("read-during-transfer", chosen -> readDuringNextCommit(link)),
                Fault.of("keep-defaults", chosen -> estate.clients.forEach(client -> client.keepsDefaults = true)),
                Fault.of(
                        "huge-record",
                        chosen -> estate.findClient("gateway").orElseThrow().nextRecordBytes = 20_000_000),
                Fault.of(
                        "make-super-user",
                        chosen -> estate.findClient(chosen.text(CLIENT)).orElseThrow().isSuperUser = true,
                        CLIENT),
                Fault.of(
                        "write-steadily",
                        chosen -> VirtualTime.every(
                                Duration.ofSeconds(5),
                                () -> workload.write(
                                        estate.findClient(chosen.text(CLIENT)).orElseThrow(), 2)),
                        CLIENT),
                Fault.of(
                        "assign-in-source",
                        chosen -> commitInSource(
                                estate.findClient(chosen.text(CLIENT)).orElseThrow()),
                        CLIENT));
    }

    /** A stopped consumer runs once more, between Convoy's reading of its offsets and the end of their commit. */
    private void readDuringNextCommit(ConvoyLink link) {
        Client reader = estate.findClient("mail").orElseThrow();
        AtomicBoolean isPending = new AtomicBoolean(true);
        link.observeChanges(change -> {
            if (change.startsWith("commits ") && reader.readsFrom.isEmpty() && isPending.getAndSet(false)) {
                workload.write(estate.findClient("shop").orElseThrow(), 1);
                reader.readOnly(List.of(estate.source));
                workload.read(reader);
                reader.readOnly(List.of());
                workload.read(reader);
            }
        });
    }

    /** A forgotten instance reads with {@code assign()}, so its group has no member. */
    private void commitInSource(Client client) {
        client.reads.stream()
                .flatMap(topic -> estate.source.listLogs(topic).stream())
                .forEach(log -> estate.source.getOrCreateGroup(client.name).commit(log.id, log.end));
    }

    private void interrupt(Chosen chosen, Function<Client, Outage> cause) {
        estate.findClient(chosen.text(CLIENT)).ifPresent(client -> {
            cause.apply(client).extend(chosen.duration(DURATION));
            workload.read(client);
        });
    }

    /** Removes an application from the catalog during its cutover. Its clients keep running. */
    private void removeApplication(Chosen chosen) {
        pickRow(chosen, row -> !row.state().isDone())
                .flatMap(estate::findClient)
                .ifPresent(estate.declared::remove);
    }

    private Optional<String> pickRow(Chosen chosen, Predicate<ApplicationRow> condition) {
        List<ApplicationRow> rows =
                owners.readBoard().stream().filter(condition).toList();
        return rows.isEmpty()
                ? Optional.empty()
                : Optional.of(rows.get(chosen.number(ROW) % rows.size()).application());
    }
}
