package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;

/**
 * The source's grants to write that the destination gets only when the {@link TopicOwnership} releases their topics. Until then it has
 * <em>parts</em> of each grant: the rights to read, and the whole right on each released topic. A grant whose parts were removed is revoked.
 *
 * @param kept the names of the ACLs that look like parts, but belong to the source or to the destination's owner
 * @param releasedCount the number of released topics with which the destination's ACLs were last seen to agree
 */
public record WithheldGrants(List<WriteGrant> grants, Set<String> kept, Optional<Integer> releasedCount) {
    private static final NoteKey<WithheldGrants> KEY = new NoteKey<>("kafka/withheld-grants", WithheldGrants.class);
    private static final WithheldGrants NONE = new WithheldGrants(List.of(), Set.of(), Optional.empty());

    /** The additions must be made first. */
    record Changes(Set<AclBinding> additions, List<AclBinding> removals, WithheldGrants remaining) {}

    public static WithheldGrants load(RunNotes notes) {
        return notes.find(KEY).orElse(NONE);
    }

    void save(RunNotes notes) {
        if (!equals(load(notes))) {
            notes.put(KEY, this);
        }
    }

    public boolean covers(String topic) {
        return grants.stream().anyMatch(grant -> grant.covers(topic));
    }

    WithheldGrants add(List<WriteGrant> added) {
        return added.isEmpty()
                ? this
                : new WithheldGrants(
                        Stream.concat(grants.stream(), added.stream())
                                .distinct()
                                .toList(),
                        kept,
                        Optional.empty());
    }

    WithheldGrants remove(Set<AclBinding> acls) {
        return new WithheldGrants(
                grants.stream().filter(grant -> !acls.contains(grant.toAcl())).toList(), kept, releasedCount);
    }

    /** Protects the required ACLs from removal, and those rights to read that are not the run's own. */
    WithheldGrants keep(Set<AclBinding> required, Set<AclBinding> present, Predicate<AclBinding> isOwn) {
        return new WithheldGrants(
                grants,
                Stream.concat(
                                required.stream(),
                                present.stream()
                                        .filter(acl -> WriteGrant.of(acl).isEmpty() && !isOwn.test(acl)))
                        .filter(toShapeFilter())
                        .map(TenantAcls::describe)
                        .collect(Collectors.toCollection(TreeSet::new)),
                releasedCount);
    }

    public Predicate<AclBinding> toPartFilter() {
        return toShapeFilter().and(acl -> !kept.contains(TenantAcls.describe(acl)));
    }

    private Predicate<AclBinding> toShapeFilter() {
        Set<AclBinding> reading = grants.stream()
                .flatMap(grant -> grant.listReadingParts().stream())
                .collect(Collectors.toSet());
        List<WriteGrant> patterns =
                grants.stream().filter(WriteGrant::isPattern).toList();
        return acl -> reading.contains(acl)
                || WriteGrant.of(acl)
                        .filter(part -> !part.isPattern()
                                && patterns.stream()
                                        .anyMatch(grant -> grant.covers(part.name())
                                                && grant.narrowTo(part.name()).equals(part)))
                        .isPresent();
    }

    /** Returns the ACLs that the destination will have after the release of all topics. */
    Set<AclBinding> complete(Set<AclBinding> present) {
        return Stream.concat(
                        present.stream().filter(toPartFilter().negate()),
                        grants.stream()
                                .filter(grant -> present.containsAll(grant.listReadingParts()))
                                .map(WriteGrant::toAcl))
                .collect(Collectors.toSet());
    }

    /** Lists the parts that only these grants need. */
    List<AclBinding> listPartsOf(Set<AclBinding> ended, Set<AclBinding> present) {
        return present.stream()
                .filter(toPartFilter().and(remove(ended).toPartFilter().negate()))
                .toList();
    }

    boolean isUpToDate(TopicOwnership ownership) {
        return grants.isEmpty()
                || (!ownership.mayClientsUseAnyTopic() && releasedCount.equals(Optional.of(countReleased(ownership))));
    }

    private static int countReleased(TopicOwnership ownership) {
        return ownership.ofApplications().map(Set::size).orElse(0);
    }

    /**
     * Compares the destination's ACLs with the ownership. A grant is forgotten only once a reading shows nothing left to change.
     *
     * @param isUnrestricted whether all grants are due, whichever topics the applications have released
     */
    Changes planRelease(TopicOwnership ownership, boolean isUnrestricted, Set<String> topics, Set<AclBinding> present) {
        Set<AclBinding> additions = new HashSet<>();
        Set<AclBinding> ended = new HashSet<>();
        boolean isSettled = true;
        for (WriteGrant grant : grants) {
            List<String> covered = grant.selectCovered(topics);
            if (present.contains(grant.toAcl())) {
                ended.add(grant.toAcl());
            } else if (!present.containsAll(grant.listReadingParts())) {
                // The grant was revoked, or this broker does not know its parts yet.
                isSettled = false;
            } else if (isUnrestricted || covered.stream().allMatch(ownership::isReleasedByApplication)) {
                ended.add(grant.toAcl());
                additions.add(grant.toAcl());
            } else {
                grant.selectCovered(ownership.ofApplications().orElse(Set.of()))
                        .forEach(topic -> additions.add(grant.narrowTo(topic).toAcl()));
            }
        }
        additions.removeAll(present);
        List<AclBinding> removals = listPartsOf(ended, present);
        boolean isDone = additions.isEmpty() && removals.isEmpty();
        return new Changes(
                additions,
                removals,
                new WithheldGrants(
                        isDone ? remove(ended).grants : grants,
                        kept,
                        isDone && isSettled ? Optional.of(countReleased(ownership)) : Optional.empty()));
    }
}
