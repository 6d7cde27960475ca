package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.inventory.applications.Application;
import io.convoy.migration.execution.applications.ApplicationAnswer;
import io.convoy.migration.execution.applications.ApplicationQuestion;
import io.convoy.migration.execution.applications.ApplicationRow;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.ApplicationBoard;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.GateWaits;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.Trace;
import io.convoy.simulation.VirtualTime;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The clients' owners. They stop and start what is asked, each at a random time. They copy the offered settings, skip all advice, and answer yes without checking. */
final class Owners {

    private static final int LONGEST_DELAY_SECONDS = 900;
    private static final int LONGEST_START_DELAY_SECONDS = 60;

    private final Estate estate;
    private final Workload workload;
    private final SimulatedConvoy convoy;
    private final Random random;
    private final NavigableMap<Instant, String> dueAnswers = new TreeMap<>();
    private final Set<String> unansweredStarts = new HashSet<>();

    Owners(Estate estate, Workload workload, SimulatedConvoy convoy, Random random) {
        this.estate = estate;
        this.workload = workload;
        this.convoy = convoy;
        this.random = random;
    }

    /** Does what a gate or a webhook call asks of all clients. */
    void followGate(Position position, String request) {
        RecordCluster source = estate.source;
        RecordCluster destination = estate.destination;
        Predicate<String> topics = topic -> !request.contains("compacted")
                || topic.equals(Estate.PROFILES) != request.contains("all but compacted");
        String name = (position.direction() == RunState.Direction.BACK ? "undo-" : "")
                + position.plan().steps().get(position.step()).id().word();
        Optional<GateBriefing> briefing = GateBriefing.find(
                convoy.get(NoteStore.class).open(convoy.id()),
                position.plan().steps().get(position.step()).id());
        for (Client client : estate.clients) {
            briefing.ifPresent(offered -> offered.lines().forEach(client::copySettings));
            switch (name) {
                case "stop-consumers" -> client.readsFrom.remove(source);
                case "start-consumers" -> client.readOnly(List.of(destination));
                case "consumers-read-both" -> client.readOnly(List.of(source, destination));
                case "stop-producers" -> client.stopProducers(source, topics);
                case "start-producers", "switch-producers" -> client.startProducers(destination, topics);
                case "undo-start-consumers" -> client.readsFrom.remove(destination);
                case "undo-stop-consumers", "undo-consumers-read-both" -> client.readOnly(List.of(source));
                case "undo-start-producers" -> client.stopProducers(destination, topics);
                case "undo-stop-producers", "undo-switch-producers" -> client.startProducers(source, topics);
                default -> throw new AssertionError("The owners do not know the gate " + name);
            }
            workload.read(client);
        }
    }

    /** Notices the requests of the latest poll. */
    void readRequests(Position position) {
        if (position.findCurrentStep()
                .filter(TwoClusterStep.MoveApplications.class::isInstance)
                .isPresent()) {
            listQuestions()
                    .filter(row -> !dueAnswers.containsValue(row.application()) && !isLeftToWebhook(row))
                    .forEach(this::scheduleAnswer);
        } else if (convoy.state().reason().contains("Remove the addresses of " + estate.source)) {
            estate.clients.stream()
                    .filter(client -> client.readsFrom.contains(estate.destination))
                    .forEach(client -> {
                        client.readsFrom.remove(estate.source);
                        workload.read(client);
                    });
        }
    }

    List<ApplicationRow> readBoard() {
        return convoy.get(ApplicationBoard.class)
                .listRows(convoy.get(RunService.class).find(convoy.id()).orElseThrow());
    }

    void askToGoBack(String application) {
        reply(application, ApplicationAnswer.Kind.GO_BACK, Optional.empty());
    }

    private Stream<ApplicationRow> listQuestions() {
        return readBoard().stream().filter(row -> convoy.isUp() && row.state() == ApplicationStatus.State.ASKED);
    }

    private void scheduleAnswer(ApplicationRow asked) {
        boolean isStopped = asked.question().orElseThrow().action() == ClientGate.Action.START;
        Instant due = VirtualTime.now()
                .plusMillis(
                        random.nextLong(1_000L * (isStopped ? LONGEST_START_DELAY_SECONDS : LONGEST_DELAY_SECONDS)));
        dueAnswers.put(due, asked.application());
        VirtualTime.schedule(due, () -> {
            dueAnswers.remove(due);
            listQuestions()
                    .filter(row -> row.application().equals(asked.application()))
                    .forEach(row -> answer(row.application(), row.question().orElseThrow()));
            if (isSuspended(asked)) {
                answer(asked.application(), asked.question().orElseThrow());
            }
        });
    }

    /** An owner who has read a request to stop does not notice that it has been taken off the board. */
    private boolean isSuspended(ApplicationRow asked) {
        return convoy.isUp()
                && readBoard().stream()
                        .anyMatch(row -> row.application().equals(asked.application())
                                && row.detail().startsWith("Do not stop it yet"))
                && ApplicationStatus.find(convoy.get(NoteStore.class).open(convoy.id()), asked.application())
                        .flatMap(ApplicationStatus::question)
                        .filter(latest -> latest.number()
                                == asked.question().orElseThrow().number())
                        .isPresent();
    }

    private boolean isLeftToWebhook(ApplicationRow row) {
        return row.question().orElseThrow().callsWebhook()
                && estate.declared.stream()
                        .anyMatch(client -> client.hasWebhook && client.name.equals(row.application()));
    }

    /** Does the work of an application's webhook. Convoy stores a question before it calls. */
    void followOpenQuestion(String application) {
        follow(
                application,
                ApplicationStatus.find(convoy.get(NoteStore.class).open(convoy.id()), application)
                        .flatMap(ApplicationStatus::question)
                        .orElseThrow());
    }

    private void follow(String application, ApplicationQuestion question) {
        convoy.get(Trace.class).record("the owner follows: " + question.text());
        RecordCluster to = question.key().contains("-back-") ? estate.source : estate.destination;
        for (Client client : estate.clients) {
            if (isAddressed(client, application, question)) {
                client.copySettings(question.text());
                if (question.action() == ClientGate.Action.STOP) {
                    client.readsFrom.remove(estate.getOther(to));
                    client.stopProducers(estate.getOther(to), topic -> true);
                } else {
                    client.readOnly(question.text().contains("read both") ? List.of(estate.source, to) : List.of(to));
                    client.startProducers(to, topic -> true);
                }
                workload.read(client);
            }
        }
    }

    private void answer(String application, ApplicationQuestion question) {
        follow(application, question);
        // With the waiver, an owner answers a start only if the board keeps asking.
        boolean leavesItToConvoy = question.action() == ClientGate.Action.START
                && GateWaits.of(convoy.entry()).waivesPointOfNoReturn()
                && unansweredStarts.add(application + "/" + question.number());
        if (leavesItToConvoy) {
            convoy.wakeUp();
        } else {
            reply(application, ApplicationAnswer.Kind.DONE, Optional.of(question.number()));
        }
    }

    private static boolean isAddressed(Client client, String application, ApplicationQuestion question) {
        String request = question.text().replaceFirst("\\. .*", "");
        return switch (application) {
            case Application.UNCLAIMED -> client.hasGroup() && request.contains(client.name);
            case Application.UNCLAIMED_PRODUCERS -> client.writes.stream().anyMatch(request::contains);
            default -> client.name.equals(application);
        };
    }

    private void reply(String application, ApplicationAnswer.Kind kind, Optional<Integer> question) {
        convoy.submit(() -> convoy.get(ApplicationBoard.class)
                .answer(
                        convoy.id(),
                        new ApplicationBoard.Reply(application, kind, question, ""),
                        SimulatedConvoy.OPERATOR));
    }
}
