package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.TopicDefinition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.TopicDescription;

/**
 * The latest readings of one cluster's topics in one poll. Every read is recorded here, but only {@link TopicAndGroupAdmin#useSnapshot} takes
 * them back. Groups and MirrorMaker's offsets are never recorded, because they are compared with these readings and must not be older.
 */
record PollSnapshot(
        Latest<Map<String, TopicDescription>> descriptions,
        Latest<List<TopicDefinition>> topics,
        Latest<Map<PartitionId, LogSpan>> logs) {

    PollSnapshot() {
        this(new Latest<>(), new Latest<>(), new Latest<>());
    }

    /** One kind of reading. A failed read leaves none. */
    static final class Latest<T> {
        private volatile Optional<T> value = Optional.empty();

        T read(boolean mayReuse, Supplier<T> reader) {
            return value.filter(known -> mayReuse).orElseGet(() -> {
                forget();
                T current = reader.get();
                value = Optional.of(current);
                return current;
            });
        }

        void forget() {
            value = Optional.empty();
        }
    }
}
