package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ClientPatterns;
import io.convoy.inventory.model.ExistingTarget;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Words what an application's owner is asked to do. */
final class OwnerInstructions {

    private OwnerInstructions() {}

    static String toStop(ApplicationChecks checks) {
        ApplicationUse application = checks.application();
        List<String> others = checks.poll().graph().listUnit(application).stream()
                .filter(member -> !member.equals(application))
                .map(ApplicationUse::name)
                .toList();
        return "Stop " + describe(application) + " cleanly in " + checks.from()
                + ", and wait for the request to start in " + checks.to() + "."
                + (others.isEmpty()
                        ? ""
                        : " That request also waits for the stop of " + MigrationBlocker.abbreviateList(others) + ".")
                + (isFinal(checks) ? " From that request on, there is no way back." : "") + describeOwnOffsets(checks)
                + (checks.move().isReturning()
                        ? ""
                        : SeenProducers.describe(checks) + describeSettings(checks) + describeTest(checks));
    }

    static String toKeepRunning(ApplicationChecks checks) {
        return "Do not stop it yet; if you have, start it again in " + checks.from() + ". ";
    }

    static String toRestart(ApplicationChecks checks) {
        return "Start " + describe(checks.application()) + " in " + checks.from()
                + ", with its old settings. Its move would keep it down for long, so Convoy will ask again later.";
    }

    static String toStart(ApplicationChecks checks) {
        ApplicationUse application = checks.application();
        boolean isForward = !checks.move().isReturning();
        StringBuilder text = new StringBuilder();
        if (checks.readsBoth()) {
            text.append("Have " + describe(application) + " read both " + checks.from() + " and " + checks.to()
                    + ", under the same groups.");
        } else if (checks.poll().graph().needsStop(application)) {
            text.append("Start " + describe(application) + " in " + checks.to()
                    + (isForward ? "." : ", unless it runs there."));
        } else {
            text.append("Have " + describe(application) + " use only " + checks.to() + ".");
        }
        if (isForward && !application.reads().isEmpty()) {
            text.append(checks.poll()
                    .step()
                    .prefix()
                    .map(prefix -> prefix.isEmpty() ? "" : " Read each topic with and without the prefix " + prefix)
                    .orElse(""));
        }
        text.append(describeOwnOffsets(checks));
        if (!application.internalTopics().isEmpty()) {
            text.append(
                    " First delete the local state directories of Kafka Streams, whose checkpoints fit only one cluster.");
        }
        if (!application.connectClusters().isEmpty()) {
            text.append(describeConnectStart(checks));
        }
        if (isFinal(checks)) {
            text.append(" There is no way back.");
        }
        if (isForward) {
            text.append(describeSettings(checks));
            if (!checks.poll().graph().needsStop(application)) {
                text.append(describeTest(checks));
            }
        }
        checks.move().evidence().forEach(line -> text.append(" ").append(line).append("."));
        return text.toString();
    }

    private static String describeOwnOffsets(ApplicationChecks checks) {
        return StandaloneGroups.of(checks)
                .describeTask()
                .map(" "::concat)
                .orElse(
                        checks.application().reads().isEmpty()
                                ? ""
                                : " Offsets stored outside Kafka fit only one cluster.");
    }

    private static String describeConnectStart(ApplicationChecks checks) {
        if (checks.move().isReturning()) {
            return " Source connectors repeat what they wrote in " + checks.from() + ".";
        }
        String prefix = checks.poll().step().prefix().orElse("");
        return " Kafka Connect keeps its group.id"
                + (prefix.isEmpty()
                        ? " and storage topics."
                        : "; put " + prefix + " before the names of its storage topics.")
                + " Its sinks take their settings with the prefix 'consumer.'.";
    }

    private static String describeSettings(ApplicationChecks checks) {
        return " Its settings in " + checks.to() + " are "
                + DestinationSettings.of(checks.poll().context().cluster())
                        .formatProperties(
                                checks.poll().isMirrored(),
                                !checks.application().reads().isEmpty(),
                                StandaloneGroups.of(checks))
                + " (unless it has a listener of its own)." + describeLogins(checks);
    }

    private static String describeLogins(ApplicationChecks checks) {
        Map<String, String> renamed = ExistingTarget.of(checks.poll().context().cluster())
                .map(ExistingTarget::principals)
                .orElse(Map.of());
        Optional<ClientPatterns> patterns = checks.poll()
                .findPatterns(checks.application())
                .filter(declared -> !declared.roles().isEmpty());
        return renamed.entrySet().stream()
                .filter(principal -> patterns.map(
                                declared -> declared.hasRole(principal.getKey().replaceFirst("^User:", "")))
                        .orElse(true))
                .map(principal -> " " + principal.getKey() + " logs in as " + principal.getValue() + ".")
                .collect(Collectors.joining());
    }

    private static String describeTest(ApplicationChecks checks) {
        return " " + DestinationSettings.of(checks.poll().context().cluster()).describeTest();
    }

    private static boolean isFinal(ApplicationChecks checks) {
        return checks.poll().isMirrored()
                && checks.application().isWriter()
                && !checks.poll().graph().canReturnAfterWriting(checks.application())
                && !checks.move().isReturning();
    }

    private static String describe(ApplicationUse application) {
        return describeClients(application)
                + application.connectClusters().stream()
                        .map(connect -> " with the " + connect.describe() + " (owner: " + connect.owner() + ")")
                        .collect(Collectors.joining(" and"));
    }

    private static String describeClients(ApplicationUse application) {
        return switch (application.name()) {
            case Application.UNCLAIMED ->
                "the consumers of the groups " + MigrationBlocker.abbreviateList(application.groups());
            case Application.UNCLAIMED_PRODUCERS ->
                "the producers of " + MigrationBlocker.abbreviateList(application.writes());
            default -> application.name();
        };
    }
}
