package io.convoy.migration.network;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.HostResolver;
import io.convoy.common.base.Plurals;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.inventory.model.NodeDirectory;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.LinkEstimate;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.GeneralStep.JoinNetworks;
import io.convoy.migration.plan.model.NetworkFlow;
import io.convoy.migration.provision.LinkProber;
import io.convoy.migration.provision.ProvisionerSelector;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Has the provisioner test the connections between a plan's machines, one port of one machine in each poll. */
@Singleton
final class JoinNetworksHandler implements StepHandler<JoinNetworks, JoinNetworksHandler.Memory> {

    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(5);

    private final ProvisionerSelector provisioners;

    /** The number of tests that are finished, and the throughput between the networks once it is measured. */
    record Memory(int finished, Optional<Long> bytesPerSecond) {}

    JoinNetworksHandler(ProvisionerSelector provisioners) {
        this.provisioners = provisioners;
    }

    @Override
    public Outcome advance(JoinNetworks step, StepContext context, StepMemory<Memory> memory) {
        List<LinkProber.Request> requests = listRequests(step, context.cluster());
        Optional<LinkProber> prober = requests.isEmpty()
                ? Optional.empty()
                : provisioners.provisionerFor(context.cluster()).findLinkProber();
        if (prober.isEmpty()) {
            return Outcome.done(
                    "No connection was tested before the new nodes started: that needs their addresses, and a provisioner that can probe");
        }
        Memory state = memory.get().orElse(new Memory(0, Optional.empty()));
        if (state.finished() >= requests.size()) {
            return complete(step, state, context);
        }
        LinkProber.Request request = requests.get(state.finished());
        LinkProber.Result result = prober.get().probe(request);
        Optional<Outcome> objection = describeProblem(request, result)
                .flatMap(problem -> StepObjections.raise(
                        result.unreachableFrom().isEmpty()
                                        && result.losesLargePacketsFrom().isEmpty()
                                ? RunCode.CHECK_FAILED
                                : RunCode.PORT_UNREACHABLE,
                        context,
                        problem,
                        List.of(StepObjection.waivable(
                                "port",
                                new Endpoint(request.to(), request.port()).toString(),
                                "a node that lacks this connection may fail to join, or stop writes")),
                        BLOCKED_POLL_INTERVAL));
        if (objection.isPresent()) {
            return objection.get();
        }
        int finished = state.finished() + 1;
        memory.set(new Memory(finished, request.measure() ? result.bytesPerSecond() : state.bytesPerSecond()));
        return new Outcome.Waiting(
                Progress.of(
                        finished + " of " + requests.size() + " connection tests are finished",
                        (double) finished / requests.size(),
                        List.of()),
                Duration.ZERO);
    }

    /** Lists a test for each flow and target host. The first flow of data from old machines to a new one is also measured. */
    private static List<LinkProber.Request> listRequests(JoinNetworks step, Cluster cluster) {
        // A prober may log in to new hosts and listen there, which it must not do on the brokers of an existing
        // cluster.
        Set<String> newHosts = ExistingTarget.of(cluster)
                .map(existing -> existing.workers().stream().flatMap(worker -> worker.address().stream()))
                .orElseGet(() -> Stream.concat(
                        new NodeDirectory(cluster, HostResolver.SYSTEM)
                                .entries().stream()
                                        .filter(NodeDirectory.Entry::isNew)
                                        .map(NodeDirectory.Entry::address),
                        cluster.target().stream()
                                .flatMap(target -> target.zookeeperServers().stream())
                                .map(Endpoint::host)))
                .collect(Collectors.toSet());
        List<LinkProber.Request> requests = new ArrayList<>();
        for (NetworkFlow flow : step.flows()) {
            for (String host : flow.toHosts()) {
                List<String> from = flow.fromHosts().stream()
                        .filter(other -> !other.equals(host))
                        .toList();
                boolean measure = flow.kind() == NetworkFlow.Kind.REPLICATION
                        && newHosts.contains(host)
                        && Collections.disjoint(from, newHosts)
                        && requests.stream().noneMatch(LinkProber.Request::measure);
                if (!from.isEmpty()) {
                    requests.add(new LinkProber.Request(
                            cluster.name().value(), from, host, flow.port(), newHosts.contains(host), measure));
                }
            }
        }
        return requests;
    }

    private static Optional<String> describeProblem(LinkProber.Request request, LinkProber.Result result) {
        String target = request.to() + " on port " + request.port();
        if (!result.unreachableFrom().isEmpty()) {
            return Optional.of(String.join(", ", result.unreachableFrom()) + " cannot reach " + target
                    + ". Open the port in the firewalls between them");
        }
        if (!result.losesLargePacketsFrom().isEmpty()) {
            return Optional.of("Large packets are lost between " + String.join(", ", result.losesLargePacketsFrom())
                    + " and " + target + ". Lower the MTU, or clamp the TCP segment size on the link");
        }
        return result.failure().map(failure -> "The provisioner could not test " + target + ": " + failure);
    }

    private static Outcome complete(JoinNetworks step, Memory state, StepContext context) {
        List<String> evidence =
                new ArrayList<>(List.of("The provisioner made " + Plurals.format(state.finished(), "connection test")
                        + ", and all passed or were waived. Connections from clients were not tested"));
        state.bytesPerSecond().ifPresent(rate -> {
            LinkEstimate estimate = new LinkEstimate(Duration.ofSeconds(step.copyBytes() / rate));
            estimate.saveTo(context.notes());
            evidence.add("The old machines sent " + new ByteSize(rate) + " a second to one new machine. At that rate, "
                    + new ByteSize(step.copyBytes()) + " take " + DurationText.format(estimate.copyTime()));
        });
        return new Outcome.Done(evidence);
    }
}
