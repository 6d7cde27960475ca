package io.convoy.kafka.clients;

import io.convoy.base.DurationWords;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.inventory.model.Counted;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.plan.model.KafkaStep.LeaveClients;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Waits until nobody uses brokers that are to go, and nobody is at work with a bootstrap list from before.
 *
 * <ol>
 *   <li>Groups and logs tell who is at work as at the first look: such a client was not started anew, so it has the list that
 *       it had then, though it may ask the old brokers nothing any more.
 *   <li>JMX of the old brokers tells who asks them something: a client that was started anew with the old list must.
 *   <li>Whoever is seen neither way for as long as the step says has gone, or was switched off all the while.
 * </ol>
 */
@Singleton
public class LeaveClientsHandler implements StepHandler<LeaveClients, ClientWatch> {

    private static final Duration SOON = Duration.ofSeconds(4);
    private static final int LOOKS_AT_PRODUCERS = 3;
    private static final int LOOKS_WHILE_QUIET = 10;
    private static final int NAMED = 20;

    private final KafkaConnections links;
    private final BrokerBeans beans;

    public LeaveClientsHandler(KafkaConnections links, BrokerBeans beans) {
        this.links = links;
        this.beans = beans;
    }

    @Override
    public Class<LeaveClients> stepType() {
        return LeaveClients.class;
    }

    @Override
    public Class<ClientWatch> memoryType() {
        return ClientWatch.class;
    }

    @Override
    public Outcome advance(LeaveClients step, StepContext context, StepMemory<ClientWatch> memory) {
        ClientLook look = look(step, context, memory.known());
        ClientWatch watch = memory.known()
                .map(known -> known.next(look, context.now()))
                .orElseGet(() -> ClientWatch.begin(look, context.now()));
        memory.keep(watch);
        return judge(step, context, look, watch);
    }

    private ClientLook look(LeaveClients step, StepContext context, Optional<ClientWatch> earlier) {
        LiveClients live = links.to(context.cluster()).through(LiveClients::new);
        Instant due = earlier.map(
                        known -> known.times().counted().plus(step.quiet().dividedBy(LOOKS_AT_PRODUCERS)))
                .orElse(Instant.MIN);
        return new ClientLook(
                live.members(),
                due.isAfter(context.now()) ? Optional.empty() : Optional.of(live.producers()),
                new RetiringBrokerUsage(context.cluster(), live, beans).asked(step.brokers()));
    }

    private static Outcome judge(LeaveClients step, StepContext context, ClientLook look, ClientWatch watch) {
        List<String> unknown = look.asking().unknown();
        if (context.confirmation().isPresent()) {
            return Outcome.done(
                    "Confirmed: " + context.confirmation().get(),
                    watch.left().isEmpty()
                            ? "No client was seen for " + watch.quiet().toSeconds() + " s then"
                            : "Clients remaining then: " + names(watch.left()),
                    unknown.isEmpty()
                            ? "All old brokers reported who sends them requests"
                            : "Not known: " + names(unknown));
        }
        if (watch.left().isEmpty() && watch.quiet().compareTo(step.quiet()) >= 0) {
            return Outcome.done(
                    "No client has sent a request to the "
                            + Counted.of(step.brokers().size(), "broker") + " of " + step.datacenter() + " in "
                            + watch.quiet().toSeconds() + " s of observation",
                    "Of " + watch.members().size() + " consumers seen at "
                            + DurationWords.moment(watch.times().begun())
                            + " all have restarted or stopped, and no producer of that time has written since");
        }
        return Outcome.waiting(
                words(step, watch, unknown),
                Collections.min(
                        List.of(SOON, step.quiet().dividedBy(LOOKS_WHILE_QUIET).plusMillis(100))));
    }

    private static String words(LeaveClients step, ClientWatch watch, List<String> unknown) {
        String doubt =
                unknown.isEmpty() ? "" : ". Convoy cannot see who sends requests to its brokers: " + names(unknown);
        if (!watch.left().isEmpty()) {
            return "Clients that have not left " + step.datacenter() + " ("
                    + watch.left().size() + "): "
                    + names(watch.left())
                    + doubt + ". Restart them with other bootstrap servers, or confirm this step if they may stay"
                    + producerHint(watch);
        }
        return unknown.isEmpty()
                ? "No client has used " + step.datacenter() + " for "
                        + watch.quiet().toSeconds() + " of " + step.quiet().toSeconds() + " s"
                : "All clients seen at the start have restarted or stopped" + doubt
                        + ". Confirm this step when you know that none does";
    }

    /** Kafka keeps only a number of a producer without transactions, but the client logs that number when it starts. */
    private static String producerHint(ClientWatch watch) {
        return watch.left().stream().anyMatch(client -> client.startsWith("producer "))
                ? ". Kafka does not record a producer's client id or host: search the logs of the applications that write"
                        + " to its topics for 'ProducerId set to N' (Java clients)"
                : "";
    }

    private static String names(List<String> left) {
        return String.join("; ", left.stream().limit(NAMED).toList())
                + (left.size() > NAMED ? " and " + (left.size() - NAMED) + " more" : "");
    }
}
