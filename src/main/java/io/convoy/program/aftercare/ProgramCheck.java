package io.convoy.program.aftercare;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.aftercare.AftercareCheck;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.aftercare.PollSupersededException;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.event.Observes;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.eclipse.microprofile.config.Config;
import org.jboss.logging.Logger;

/**
 * Runs the operator's {@link CheckProgram} for a moved cluster, and keeps its result. A program whose outcome was lost
 * in a crash is never started again automatically, because it may still be running.
 */
abstract class ProgramCheck implements AftercareCheck {

    private static final Logger LOG = Logger.getLogger(ProgramCheck.class);
    private static final Duration WITHHELD_POLL_INTERVAL = Duration.ofSeconds(10);

    private final String subject;
    private final Config config;
    private final ObjectMapper json;
    private volatile boolean isShuttingDown;

    /** Stored with the item while its program runs. A poll that finds it knows that an earlier poll was cut off. */
    record StartedProgram(Instant at, String instance) {}

    /** What the program reads from standard input. */
    record Input(String cluster, String kind, String version, List<String> contactPoints, List<InputNode> nodes) {}

    record InputNode(String name, Optional<String> address, String datacenter, String rack) {}

    /** The subject, such as {@code backup}, gives the label {@code backup-check} and the settings {@code convoy.aftercare.backups}. */
    ProgramCheck(String subject, Config config, ObjectMapper json) {
        this.subject = subject;
        this.config = config;
        this.json = json;
    }

    /** Returns whether the cluster's label names a program, or the server has one for its kind. */
    boolean selectsProgram(Cluster cluster) {
        return cluster.labels().containsKey(subject + "-check")
                || (!ExistingTarget.isTenant(cluster) && findProgram(cluster).isPresent());
    }

    ItemDefinition.Start chooseStart(MovedCluster cluster) {
        return cluster.isUnattended() && selectsProgram(cluster.after())
                ? ItemDefinition.Start.AUTOMATIC
                : ItemDefinition.Start.ON_REQUEST;
    }

    @Override
    public CheckResult poll(ItemContext context) {
        Optional<StartedProgram> interrupted = context.loadMemory(StartedProgram.class);
        if (interrupted.isPresent()) {
            context.saveMemory(null);
            return new CheckResult.Failed(
                    "The result of the " + subject + " check is unknown, because the Convoy instance "
                            + interrupted.get().instance()
                            + " stopped after starting it at "
                            + interrupted.get().at().truncatedTo(ChronoUnit.SECONDS)
                            + ". Make sure that the program has ended, then start the item again",
                    List.of(),
                    Optional.empty());
        }
        Cluster cluster = context.cluster().after();
        Optional<CheckProgram> program = findProgram(cluster);
        if (program.isEmpty()) {
            return new CheckResult.Failed(
                    "There is no " + subject + " check for this cluster: set "
                            + CheckProgram.prefixOf(subject, selectProgram(cluster))
                            + "command on the server and start the item again, or confirm it with your own evidence",
                    List.of(),
                    Optional.empty());
        }
        return context.findWithholdReason()
                .<CheckResult>map(
                        reason -> new CheckResult.Waiting(reason, List.of(), Optional.empty(), WITHHELD_POLL_INTERVAL))
                .orElseGet(() -> runProgram(program.get(), context));
    }

    private CheckResult runProgram(CheckProgram program, ItemContext context) {
        String input = json.valueToTree(describe(context.cluster().after())).toString();
        context.saveMemory(new StartedProgram(
                context.now(), ManagementFactory.getRuntimeMXBean().getName()));
        try {
            return program.run(input, output -> reportProgress(program, output, context));
        } catch (CancellationException e) {
            return new CheckResult.Failed(
                    program.describe("was terminated, because Convoy was stopped: start the item again"),
                    List.of(),
                    Optional.empty());
        } finally {
            context.saveMemory(null);
        }
    }

    private void reportProgress(CheckProgram program, List<String> output, ItemContext context) {
        if (isShuttingDown) {
            throw new CancellationException();
        }
        try {
            context.reportProgress(
                    new CheckResult.Running(program.describe("is running"), output, Optional.empty(), Duration.ZERO));
        } catch (PollSupersededException e) {
            throw e;
        } catch (RuntimeException e) {
            // An outage of Convoy's database must not end a restore that has run for hours.
            LOG.debugf(
                    e,
                    "The progress of the %s check of %s could not be stored",
                    subject,
                    context.cluster().name());
        }
    }

    void terminatePrograms(@Observes ShutdownEvent event) {
        isShuttingDown = true;
    }

    private Optional<CheckProgram> findProgram(Cluster cluster) {
        return CheckProgram.find(subject, selectProgram(cluster), config, System.getenv());
    }

    private String selectProgram(Cluster cluster) {
        return cluster.labels().getOrDefault(subject + "-check", kindOf(cluster));
    }

    private static String kindOf(Cluster cluster) {
        return cluster.kind().name().toLowerCase(Locale.ROOT);
    }

    private static Input describe(Cluster cluster) {
        return new Input(
                cluster.name().value(),
                kindOf(cluster),
                cluster.version(),
                cluster.access().stream()
                        .flatMap(access -> access.contactPoints().stream())
                        .map(Endpoint::toString)
                        .toList(),
                cluster.datacenters().stream()
                        .flatMap(datacenter -> datacenter.nodes(cluster.name()).stream()
                                .map(node ->
                                        new InputNode(node.name(), node.address(), datacenter.name(), node.rack())))
                        .toList());
    }
}
