package io.convoy.inventory.binding;

import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.model.Environment;
import io.convoy.inventory.model.Kind;
import io.convoy.inventory.model.Words;
import java.util.List;
import java.util.Optional;

/** The {@code defaults} section of an inventory file, which supplies the values that a cluster omits. */
public final class Defaults {

    public static final Defaults NONE = new Defaults(Optional.empty(), Optional.empty(), Optional.empty());

    private static final List<String> KEYS =
            List.of("environment", "tier", "version", "owner", "labels", "provider", "region");
    private static final List<String> VERSION_KEYS = List.of(Kind.CASSANDRA.word(), Kind.KAFKA.word());

    private final Optional<Fields> fields;
    private final Optional<Fields> versions;
    private final Optional<Fields> owner;

    private Defaults(Optional<Fields> fields, Optional<Fields> versions, Optional<Fields> owner) {
        this.fields = fields;
        this.versions = versions;
        this.owner = owner;
    }

    /** Binds and validates the whole section, including values that no cluster inherits. */
    static Defaults of(Item item, Problems problems) {
        Optional<Fields> fields = Fields.of(item, problems, KEYS);
        Optional<Fields> versions =
                fields.flatMap(given -> given.item("version")).flatMap(it -> Fields.of(it, problems, VERSION_KEYS));
        Optional<Fields> owner = fields.flatMap(given -> given.item("owner"))
                .flatMap(it -> Fields.of(it, problems, OwnershipBinder.OWNER_KEYS));
        fields.ifPresent(Defaults::check);
        versions.ifPresent(given -> VERSION_KEYS.forEach(key -> given.optional(key, Words::version)));
        return new Defaults(fields, versions, owner);
    }

    private static void check(Fields given) {
        given.optional("environment", Environment::parse);
        given.optional("tier", Words::word);
        given.optional("provider", Words::loweredWord);
        given.optional("region", Words::loweredWord);
    }

    /** Returns a default that applies to both Cassandra and Kafka clusters. */
    Optional<Item> item(String key) {
        return fields.flatMap(given -> given.item(key));
    }

    Optional<Item> version(Kind kind) {
        return versions.flatMap(given -> given.item(kind.word()));
    }

    Optional<Item> owner(String key) {
        return owner.flatMap(given -> given.item(key));
    }
}
