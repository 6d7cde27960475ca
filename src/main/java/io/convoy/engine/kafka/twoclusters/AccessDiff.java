package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.connection.AccessAdmin;
import io.convoy.engine.kafka.connection.AccessRules;
import io.convoy.engine.kafka.connection.MirrorQuotas;
import io.convoy.engine.kafka.connection.OptionalCall;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.twoclusters.AccessEntry.Acl;
import io.convoy.engine.kafka.twoclusters.AccessEntry.Quota;
import io.convoy.engine.kafka.twoclusters.AccessEntry.User;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.StepContext;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/**
 * The differences, in both directions, between the ACLs, quotas and SCRAM users of the source and the destination.
 * Those that an operator has confirmed or waived are left out.
 */
public final class AccessDiff {

    private final Map<String, AccessEntry> sourceEntries;
    private final Map<String, AccessEntry> destinationEntries;
    private final AccessRules source;
    private final DestinationAcls acls;
    private final Optional<AccessLedger> ledger;
    private final String destinationName;

    /** The source's entries that the destination lacks, or has with another value. */
    private final List<AccessEntry> missing = new ArrayList<>();

    /** The entries that only the destination has. */
    private final List<AccessEntry> surplus = new ArrayList<>();

    /** The same by name, but including accepted ones and those of other tenants. */
    private final Map<String, AccessEntry> onlyInDestination;

    private final boolean needsAuthorizer;
    private final Optional<ExportedAcls> exported;
    private final Set<String> revokedExports;

    /** What cannot be compared, and so needs the operator's word. */
    private final List<StepObjection> unverifiable;

    /** Whether the destination is an existing cluster, whose other entries belong to other tenants. */
    private final boolean isTenant;

    private AccessDiff(AccessRules source, AccessRules destination, StepContext context) {
        this.source = source;
        this.sourceEntries = AccessEntry.listIn(source);
        this.isTenant = ExistingTarget.of(context.cluster()).isPresent();
        this.exported = ExportedAcls.update(source.allAcls(), context);
        this.revokedExports = exported.stream()
                .flatMap(rules -> rules.listRevocationNames(sourceEntries.keySet()))
                .collect(Collectors.toSet());
        boolean usesPolicies = exported.filter(ExportedAcls::isUnverifiable).isPresent();
        Predicate<AclBinding> mayBeOwn =
                isTenant ? OwnedAcls.loadPossibleFilter(source.allAcls(), context) : acl -> true;
        this.acls = new DestinationAcls(
                source.allAcls(), usesPolicies ? Set.of() : destination.allAcls(), mayBeOwn, context.notes());
        this.destinationEntries = AccessEntry.listIn(
                new AccessRules(Optional.of(acls.list()), destination.quotas(), destination.users()));
        this.onlyInDestination = new HashMap<>(destinationEntries);
        onlyInDestination.keySet().removeAll(sourceEntries.keySet());
        this.ledger = AccessLedger.find(context.notes());

        if (isTenant) {
            Set<String> exportedNames = exported.map(ExportedAcls::names).orElse(Set.of());
            destinationEntries
                    .values()
                    .removeIf(entry -> !sourceEntries.containsKey(entry.name())
                            && !exportedNames.contains(entry.name())
                            && !(entry instanceof Acl acl && mayBeOwn.test(acl.binding())));
        }
        this.destinationName =
                MigrationNodes.of(context.cluster()).destination().name();
        Predicate<String> isExcused =
                name -> ledger.filter(note -> note.confirmed().contains(name)).isPresent()
                        || StepObjections.isWaived(context, name);
        this.unverifiable = Stream.concat(
                        source.refused().stream()
                                .map(call -> StepObjection.waivable(
                                        "rights",
                                        call.request(),
                                        call.describeRefusal("The source") + " Set up in " + destinationName
                                                + " what the clients need")),
                        exported.stream().flatMap(rules -> rules.listUnverifiableRevocations(sourceEntries.keySet())))
                .filter(objection -> !isExcused.test(objection.name()))
                .toList();
        boolean hasAuthorizer = usesPolicies || destination.acls().isPresent();
        this.needsAuthorizer = !hasAuthorizer && !source.allAcls().isEmpty() && !isExcused.test(authorizerName());
        sourceEntries.forEach((name, entry) -> {
            if (!entry.equals(destinationEntries.get(name))
                    && (hasAuthorizer || !(entry instanceof Acl))
                    && !isExcused.test(name)) {
                missing.add(entry);
            }
        });
        destinationEntries.forEach((name, entry) -> {
            if (!sourceEntries.containsKey(name)
                    && (isReportedBySource(entry) || isCopied(entry))
                    && !isExcused.test(name)) {
                surplus.add(entry);
            }
        });
    }

    /** Compares both clusters, and records the result in the run's report. */
    public static AccessDiff of(AccessRules source, AccessRules destination, StepContext context) {
        AccessRules required = ExistingTarget.of(context.cluster())
                .map(target -> TenantAcls.translateRules(source, destination, target, context.notes()))
                .orElseGet(() -> new MirrorQuotas(MigrationNodes.of(context.cluster())).removeFrom(source));
        AccessDiff diff = new AccessDiff(required, destination, context);
        context.notes().putMeasurement("kafka/access", diff.toMeasurement(context.now()));
        return diff;
    }

    /** Describes the rules that were listed for the destination's owner; empty if Convoy creates them. */
    Optional<String> describeExport() {
        return exported.map(
                rules -> rules.describeResult(destinationName, source.allAcls().size()));
    }

    /** Returns whether entries that Convoy has created are not listed, as happens until every broker has learnt of them. */
    boolean lacksOwnCopies() {
        return missing.stream().anyMatch(this::isCopied);
    }

    boolean isOnlyInDestination(String name) {
        return onlyInDestination.containsKey(name);
    }

    /** Returns whether the objection concerns a rule that was listed for the owner, and that the source has since revoked. */
    boolean isRevokedExport(String objection) {
        return revokedExports.contains(objection);
    }

    /** Returns the rules that the destination must have. */
    AccessRules required() {
        return source;
    }

    /** Returns whether the source has an authorizer, or a version that lists entries of this kind. */
    private boolean isReportedBySource(AccessEntry entry) {
        return entry instanceof Acl
                ? source.acls().isPresent()
                : !source.unsupported().contains(entry instanceof Quota ? AccessRules.QUOTAS : AccessRules.USERS)
                        && !source.refused()
                                .contains(entry instanceof Quota ? OptionalCall.QUOTAS : OptionalCall.USERS);
    }

    private boolean isCopied(AccessEntry entry) {
        return ledger.filter(note -> note.copied().contains(entry.fingerprint()))
                .isPresent();
    }

    private String authorizerName() {
        return "authorizer:" + destinationName;
    }

    /**
     * Lists the entries that Convoy may create. It never restores one that an operator has removed from the destination.
     *
     * <p>Once clients use the destination, it only adds grants. Operators often lock moved clients out of the source,
     * and copying that would stop them in the destination too. A grant waits for every denial that limits it, until an
     * operator has added or waived that denial.
     */
    List<AccessEntry> listAdditions(boolean hasClients) {
        Predicate<AccessEntry> mayAdd = entry -> ledger.isPresent()
                && !(entry instanceof User)
                && !isCopied(entry)
                && (!hasClients || (entry instanceof Acl acl && acl.allows()));
        List<AccessEntry> withheld = missing.stream().filter(mayAdd.negate()).toList();
        return missing.stream()
                .filter(mayAdd)
                .filter(entry -> withheld.stream().noneMatch(denial -> denial.limits(entry)))
                .toList();
    }

    /**
     * Lists the entries that Convoy may remove: its own copies of revoked ones, while no client can depend on them. A denial
     * stays while it limits a remaining grant that the source does not have.
     */
    List<AccessEntry> listRemovals(boolean hasClients) {
        List<AccessEntry> revoked = surplus.stream()
                .filter(entry -> !hasClients && isCopied(entry) && isReportedBySource(entry))
                .toList();
        Map<String, AccessEntry> remaining = new HashMap<>(onlyInDestination);
        revoked.forEach(entry -> remaining.remove(entry.name()));
        return revoked.stream()
                .filter(entry -> remaining.values().stream().noneMatch(entry::limits))
                .toList();
    }

    /**
     * Makes the changes that Convoy may make in the destination, and returns a description of them; empty if there are
     * none. The caller must compare again afterwards.
     *
     * @param hasClients tells whether clients may be using the destination; it is called only if there is a difference
     */
    public Optional<String> applyTo(AccessAdmin destination, BooleanSupplier hasClients, RunNotes notes) {
        if (ledger.isEmpty() || exported.isPresent()) {
            return Optional.empty();
        }
        boolean isInUse = !(missing.isEmpty() && surplus.isEmpty()) && hasClients.getAsBoolean();
        List<AccessEntry> additions = listAdditions(isInUse);
        List<AccessEntry> removals = listRemovals(isInUse);
        if (isTenant && OwnedAcls.announce(acls.listCreated(selectAcls(additions)), notes)) {
            return Optional.of("Preparing " + Plurals.format(additions.size(), "ACL") + " for " + destinationName);
        }
        Set<String> copied = new HashSet<>(ledger.get().copied());
        copied.retainAll(Stream.concat(sourceEntries.values().stream(), destinationEntries.values().stream())
                .map(AccessEntry::fingerprint)
                .collect(Collectors.toSet()));
        add(additions, destination);
        for (AccessEntry entry : additions) {
            Optional.ofNullable(destinationEntries.get(entry.name()))
                    .ifPresent(replaced -> copied.remove(replaced.fingerprint()));
            copied.add(entry.fingerprint());
        }
        new AccessLedger(copied, ledger.get().confirmed()).save(notes);
        remove(removals, destination);
        return additions.isEmpty() && removals.isEmpty()
                ? Optional.empty()
                : Optional.of("Copying " + additions.size() + " and removing " + removals.size()
                        + " ACLs and quotas in " + destinationName);
    }

    private void add(List<AccessEntry> entries, AccessAdmin destination) {
        Map<ClientQuotaEntity, Map<String, Double>> quotas = new HashMap<>();
        for (AccessEntry entry : entries) {
            if (entry instanceof Quota quota) {
                quotas.computeIfAbsent(quota.entity(), entity -> new HashMap<>())
                        .put(quota.key(), quota.value());
            }
        }
        if (!quotas.isEmpty()) {
            destination.setQuotas(quotas);
        }
        acls.add(selectAcls(entries), destination);
    }

    private void remove(List<AccessEntry> entries, AccessAdmin destination) {
        for (AccessEntry entry : entries) {
            if (entry instanceof Quota quota) {
                destination.removeQuota(quota.entity(), quota.key());
            }
        }
        acls.remove(selectAcls(entries), destination);
    }

    private static List<AclBinding> selectAcls(List<AccessEntry> entries) {
        return entries.stream()
                .flatMap(entry -> entry instanceof Acl acl ? Stream.of(acl.binding()) : Stream.empty())
                .toList();
    }

    /** Lists every difference with its remedy. */
    public List<StepObjection> listObjections() {
        List<StepObjection> objections = new ArrayList<>(unverifiable);
        if (needsAuthorizer) {
            objections.add(new StepObjection(
                    StepObjection.Kind.WAIVABLE,
                    authorizerName(),
                    isTenant
                            ? "The cluster lists no ACLs to Convoy. Have its owner grant the clients their rights, for example by IAM policies"
                            : "The brokers would not enforce the source's "
                                    + Plurals.format(source.allAcls().size(), "ACL")
                                    + ". Set authorizer.class.name on them"));
        }
        List<AccessEntry> denials = missing.stream()
                .filter(entry -> entry instanceof Acl acl && !acl.allows())
                .toList();
        missing.forEach(entry -> objections.add(new StepObjection(
                StepObjection.Kind.WAIVABLE,
                entry.name(),
                denials.stream()
                        .filter(denial -> denial.limits(entry))
                        .findFirst()
                        .map(denial -> "It would allow what the source denies. First add or waive " + denial.name())
                        .orElseGet(() -> describeMissing(entry)))));
        surplus.forEach(entry -> objections.add(new StepObjection(
                StepObjection.Kind.WAIVABLE,
                entry.name(),
                "The source does not have it" + (isCopied(entry) ? " any more" : "") + ". Remove it from "
                        + destinationName + " unless it is needed there"
                        + (entry instanceof Acl acl && !acls.present().contains(acl.binding())
                                ? ". Until its topics are released, it consists of narrower ACLs of that principal"
                                : ""))));
        return objections;
    }

    private String describeMissing(AccessEntry entry) {
        if (entry instanceof User) {
            return "Kafka does not reveal its password. Create this SCRAM user in " + destinationName;
        }
        if (exported.isPresent()) {
            return exported.get().describeTask(destinationName);
        }
        return (entry instanceof Quota quota
                        ? "The source has the value "
                                + BigDecimal.valueOf(quota.value())
                                        .stripTrailingZeros()
                                        .toPlainString() + ". Set it in "
                        : "Only the source has it. Add it to ")
                + destinationName + " unless it is meant for the source alone";
    }

    private Measurement toMeasurement(Instant now) {
        List<List<String>> rows = new ArrayList<>();
        Set<String> names = new TreeSet<>(sourceEntries.keySet());
        names.addAll(destinationEntries.keySet());
        for (String name : names) {
            AccessEntry inSource = sourceEntries.get(name);
            AccessEntry inDestination = destinationEntries.get(name);
            if (!Objects.equals(inSource, inDestination)) {
                rows.add(List.of(
                        name,
                        inSource == null
                                ? "only in the destination"
                                : inDestination == null ? "only in the source" : "different values"));
            }
        }
        List<String> blindSpots =
                new ArrayList<>(List.of("SCRAM passwords and mechanisms, and delegation tokens, were not compared."));
        if (isTenant) {
            blindSpots.add(
                    "Quotas and other tenants' entries were left out, and ACLs were limited to the moved names.");
        }
        source.refused().forEach(call -> blindSpots.add(call.describeRefusal("The source")));
        source.unsupported().forEach(kind -> blindSpots.add("The source's version does not report its " + kind + "."));
        return new Measurement(
                "Differences in access at the last comparison",
                now,
                "The ACLs, quotas and SCRAM users of both clusters were listed and compared in both directions. The"
                        + " table includes differences that an operator has accepted.",
                List.of("entry", "difference"),
                rows,
                blindSpots);
    }
}
