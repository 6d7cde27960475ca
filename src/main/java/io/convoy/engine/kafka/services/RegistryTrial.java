package io.convoy.engine.kafka.services;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.PlannedService;
import io.convoy.migration.plan.model.TwoClusterStep.StartService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Judges a schema registry that its owner has started on MirrorMaker's copy while the old one still serves. Convoy sees it by its
 * group in the destination, or by an answer at a {@code newUrl} that differs from its {@code url}.
 *
 * <p>Even a trial that passes must end, because the registry's real start could not be told from it.
 */
record RegistryTrial(StartService step, StepContext context, ServiceCluster.Factory clusters) {
    private static final NoteKey<Scans> KEY = new NoteKey<>("kafka/registry-trial", Scans.class);
    private static final Duration SCAN_INTERVAL = Duration.ofMillis(200);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(15);

    /** The old registry is read last, so it has every schema that was copied to the tried one. */
    record Scans(SchemaScan tried, SchemaScan old) {}

    /** Returns empty if no trial runs. */
    Optional<Outcome> check() {
        PlannedService service = step.service();
        if (StepObjections.isWaived(context, toObjection("").name())) {
            return Optional.empty();
        }
        Optional<ServiceApi> oldApi = ServiceApi.find(context.cluster(), service, false);
        Optional<ServiceApi> newApi = ServiceApi.find(context.cluster(), service, true)
                .filter(api -> !api.url().equals(oldApi.orElseThrow().url()));
        return newApi.isPresent()
                ? scan(newApi.get(), oldApi.orElseThrow())
                : reportIfJoined("Its schemas were not compared, because it has no newUrl of its own");
    }

    private Optional<Outcome> scan(ServiceApi newApi, ServiceApi oldApi) {
        NoteKey<Scans> key = KEY.child(step.service().name());
        Scans scans = context.notes().find(key).orElse(new Scans(SchemaScan.START, SchemaScan.START));
        context.notes().remove(key);
        try {
            if (!scans.tried().hasFinished()) {
                scans = new Scans(scans.tried().advance(newApi), scans.old());
            }
            if (scans.tried().hasFinished()) {
                scans = new Scans(scans.tried(), scans.old().advance(oldApi));
            }
        } catch (ServiceUnavailableException e) {
            String failure = "Its schemas were not compared: " + e.getMessage();
            return scans.tried().hasFinished() ? report(failure) : reportIfJoined(failure);
        }
        if (scans.old().hasFinished()) {
            return report(compare(scans.old().catalog(), scans.tried().catalog()));
        }
        context.notes().put(key, scans);
        return Optional.of(Outcome.waiting("Convoy is comparing the schemas at " + newApi.url(), SCAN_INTERVAL));
    }

    private static String compare(SchemaCatalog old, SchemaCatalog tried) {
        List<String> differences = new ArrayList<>(old.findDifferences(tried));
        tried.versions().keySet().stream()
                .filter(version -> !old.versions().containsKey(version))
                .forEach(version -> differences.add(version + " is only in the copy, so its id may be assigned twice"));
        return differences.isEmpty()
                ? "It has passed: it serves " + Plurals.format(old.versions().size(), "schema version")
                        + " with the same id and text"
                : "It has failed: " + MigrationBlocker.abbreviateList(differences);
    }

    private Optional<Outcome> reportIfJoined(String result) {
        return step.service().hasGroup()
                        && !clusters.open(context.cluster(), step.datacenter())
                                .listMemberHosts(step.service().name())
                                .isEmpty()
                ? report(result)
                : Optional.empty();
    }

    private Optional<Outcome> report(String result) {
        return StepObjections.raise(
                KafkaCode.REGISTRY_ON_TRIAL,
                context,
                "The " + step.service().describe() + " is being tried in " + step.datacenter() + ". " + result,
                List.of(toObjection(result)),
                POLL_INTERVAL);
    }

    private StepObjection toObjection(String detail) {
        return StepObjection.waivable("trial", step.service().name(), detail);
    }
}
