package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Plurals;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.ResourcePattern;

/**
 * The rules that a run has listed for the destination's owner instead of creating them. A rollback leaves them to the owner.
 *
 * @param names all that were ever listed, so that a revocation in the source is noticed
 */
record ExportedAcls(TwoClusterStep.CopyAccess.Export kind, Set<String> names) {
    private static final String REVOKED_SUFFIX = "/revoked";

    private static final NoteKey<ExportedAcls> KEY = new NoteKey<>("kafka/exported-acls", ExportedAcls.class);

    static void begin(TwoClusterStep.CopyAccess.Export kind, RunNotes notes) {
        if (notes.find(KEY).isEmpty()) {
            notes.put(KEY, new ExportedAcls(kind, Set.of()));
        }
    }

    /** Writes the required rules to the run's evidence; empty if the run creates them itself. */
    static Optional<ExportedAcls> update(Set<AclBinding> required, StepContext context) {
        return context.notes().find(KEY).map(earlier -> {
            Set<String> names = new TreeSet<>(earlier.names);
            required.forEach(acl -> names.add(TenantAcls.describe(acl)));
            ExportedAcls exported = new ExportedAcls(earlier.kind, names);
            context.notes().put(KEY, exported);
            context.notes().putMeasurement(KEY.text(), exported.toMeasurement(required, context.now()));
            return exported;
        });
    }

    boolean isUnverifiable() {
        return kind == TwoClusterStep.CopyAccess.Export.POLICIES;
    }

    /** Lists the revocations that no comparison can find in the destination. */
    Stream<StepObjection> listUnverifiableRevocations(Set<String> required) {
        return names.stream()
                .filter(name -> isUnverifiable() && !required.contains(name))
                .map(
                        name -> new StepObjection(
                                StepObjection.Kind.WAIVABLE,
                                name + REVOKED_SUFFIX,
                                "The source does not have it any more. Remove it from the destination's policies, then waive this"));
    }

    /** Lists the names under which the revoked rules can be objected to. */
    Stream<String> listRevocationNames(Set<String> required) {
        return names.stream()
                .filter(name -> !required.contains(name))
                .flatMap(name -> Stream.of(name, name + REVOKED_SUFFIX));
    }

    String describeTask(String destination) {
        return isUnverifiable()
                ? "Add it to the IAM policies of " + destination
                        + ". Convoy cannot read them, so confirm or waive this afterwards"
                : "Add it to " + destination + " with its owner's tools, such as a KafkaUser";
    }

    String describeResult(String destination, int count) {
        return "Convoy has created no ACL in " + destination + ", and has listed " + Plurals.format(count, "rule")
                + " for its owner" + (isUnverifiable() ? ". It cannot verify the policies" : "");
    }

    private Measurement toMeasurement(Set<AclBinding> required, Instant now) {
        return new Measurement(
                "Rules for the destination's owner",
                now,
                "The source's ACLs were limited to the moved names, and their principals were mapped. Convoy has created none of them.",
                List.of("principal", "permission", "operation", "resource", "pattern", "name", "host"),
                required.stream()
                        .sorted(Comparator.comparing(TenantAcls::describe))
                        .map(ExportedAcls::toRow)
                        .toList(),
                isUnverifiable() ? List.of("Whether the destination's IAM policies have these rules.") : List.of());
    }

    private static List<String> toRow(AclBinding acl) {
        AccessControlEntry entry = acl.entry();
        ResourcePattern pattern = acl.pattern();
        return List.of(
                entry.principal(),
                entry.permissionType().name(),
                entry.operation().name(),
                pattern.resourceType().name(),
                pattern.patternType().name(),
                pattern.name(),
                entry.host());
    }
}
