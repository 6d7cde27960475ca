package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.AccessAdmin;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;

/** The destination's ACLs as {@link AccessDiff} compares and changes them: one of the {@link WithheldGrants} counts as present, and its parts do not. */
record DestinationAcls(Set<AclBinding> required, Set<AclBinding> present, Predicate<AclBinding> isOwn, RunNotes notes) {

    Set<AclBinding> list() {
        return protect(WithheldGrants.load(notes)).complete(present);
    }

    /** Lists the ACLs that adding these would create now or at their release. */
    List<AclBinding> listCreated(List<AclBinding> acls) {
        return Stream.concat(acls.stream(), listMissingParts(selectWithheld(acls)))
                .toList();
    }

    void add(List<AclBinding> acls, AccessAdmin admin) {
        List<WriteGrant> withheld = selectWithheld(acls);
        admin.addAcls(Stream.concat(
                        acls.stream()
                                .filter(acl ->
                                        withheld.isEmpty() || WriteGrant.of(acl).isEmpty()),
                        listMissingParts(withheld))
                .distinct()
                .toList());
        protect(WithheldGrants.load(notes).add(withheld)).save(notes);
    }

    void remove(List<AclBinding> acls, AccessAdmin admin) {
        if (!acls.isEmpty()) {
            WithheldGrants withheld = protect(WithheldGrants.load(notes));
            Set<AclBinding> revoked = Set.copyOf(acls);
            // A grant that was withheld in this poll may need a revoked ACL as its part.
            admin.removeAcls(Stream.concat(acls.stream(), withheld.listPartsOf(revoked, present).stream())
                    .filter(withheld.remove(revoked).toPartFilter().negate())
                    .toList());
            withheld.remove(revoked).save(notes);
        }
    }

    private List<WriteGrant> selectWithheld(List<AclBinding> acls) {
        return TopicOwnership.restrictsWrites(notes)
                ? acls.stream().flatMap(acl -> WriteGrant.of(acl).stream()).toList()
                : List.of();
    }

    private Stream<AclBinding> listMissingParts(List<WriteGrant> grants) {
        return grants.stream()
                .flatMap(grant -> grant.listReadingParts().stream())
                .filter(part -> !present.contains(part));
    }

    private WithheldGrants protect(WithheldGrants withheld) {
        return withheld.grants().isEmpty() ? withheld : withheld.keep(required, present, isOwn);
    }
}
