package io.convoy.cassandra.rows;

import io.convoy.cassandra.model.CassandraVersion;
import io.convoy.cassandra.rows.RowComparison.RowSources;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Simulates a table that is replicated to two datacenters. Each write reaches each datacenter at a different time, and
 * the highest timestamp wins.
 *
 * <p>The table has the partition key {@code p}, the clustering column {@code c}, the static column {@code s}, the
 * columns {@code a} and {@code b}, and the set {@code m}, which can only be compared for equality.
 */
final class MovingTable {

    static final TableRowLayout SHAPE = TableRowLayout.of(
            "shop.orders",
            List.of(
                    new SchemaColumn("p", "partition_key", "int", false),
                    new SchemaColumn("c", "clustering", "int", false),
                    new SchemaColumn("s", "static", "int", false),
                    new SchemaColumn("a", "regular", "int", false),
                    new SchemaColumn("b", "regular", "int", false),
                    new SchemaColumn("m", "regular", "set<int>", false)),
            new CassandraVersion(5, 0));

    /** The row number under which the static column is stored. It sorts before all rows. */
    static final int SHARED = -1;

    private static final Instant BEGIN = Instant.parse("2026-11-20T12:00:00Z");
    private static final int LATEST_ARRIVAL_MILLIS = 2_000;
    private static final int NEVER_EXPIRES = Integer.MAX_VALUE;

    private final Random random;
    private final Side left = new Side();
    private final Side right = new Side();
    private long millis;

    /** The partition and the clustering value that identify a row. */
    record Place(int partition, int row) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            return Comparator.comparingInt(Place::partition)
                    .thenComparingInt(Place::row)
                    .compare(this, other);
        }
    }

    /** One written version of a cell: a value, or a tombstone if the value is empty. */
    private record Version(long time, Optional<Integer> value, int expiresAtSecond) {

        Version or(Version other) {
            if (time != other.time) {
                return time > other.time ? this : other;
            }
            if (value.isEmpty() || other.value.isEmpty()) {
                return value.isEmpty() ? this : other;
            }
            return value.get() > other.value.get() ? this : other;
        }
    }

    private record Write(long arrives, Place place, String column, Version version) {}

    MovingTable(Random random) {
        this.random = random;
    }

    Instant now() {
        return BEGIN.plusMillis(millis);
    }

    void pass(long more) {
        millis += more;
    }

    /** Writes a value to both datacenters, with the timestamp of a client whose clock may be skewed. */
    void write(Place place, String column, int value) {
        send(place, column, Optional.of(value), NEVER_EXPIRES, left, right);
    }

    void delete(Place place, String column) {
        send(place, column, Optional.empty(), NEVER_EXPIRES, left, right);
    }

    void writeLeftOnly(Place place, String column, int value) {
        send(place, column, Optional.of(value), NEVER_EXPIRES, left);
    }

    void writeLeftOnlyForADay(Place place, String column, int value) {
        send(place, column, Optional.of(value), (int) (millis / 1000) + 86_400, left);
    }

    void deleteLeftOnly(Place place) {
        List.of("a", "b", "m").forEach(column -> send(place, column, Optional.empty(), NEVER_EXPIRES, left));
    }

    private void send(Place place, String column, Optional<Integer> value, int expires, Side... sides) {
        long time = 1_000 * millis + random.nextInt(2_000_000);
        for (Side side : sides) {
            side.coming.add(new Write(
                    millis + random.nextInt(LATEST_ARRIVAL_MILLIS), place, column, new Version(time, value, expires)));
        }
    }

    RowSources sides() {
        left.read(millis + random.nextInt(500));
        right.read(millis + random.nextInt(500));
        return new RowSources(left, right);
    }

    /** The rows that a quorum read in one datacenter returns. */
    private static final class Side implements RowSource {

        private final PriorityQueue<Write> coming = new PriorityQueue<>(Comparator.comparingLong(Write::arrives));
        private final Map<Place, Map<String, Version>> cells = new TreeMap<>();
        private long readAt;

        void read(long when) {
            readAt = Math.max(readAt, when);
            while (!coming.isEmpty() && coming.peek().arrives() <= readAt) {
                Write write = coming.remove();
                cells.computeIfAbsent(write.place(), ignored -> new TreeMap<>())
                        .merge(write.column(), write.version(), Version::or);
            }
        }

        @Override
        public Iterator<RowValues> readRows(TokenSubrange stretch, SubrangeProgress from) {
            List<RowValues> rows = new ArrayList<>();
            for (Place place : cells.keySet()) {
                if (place.row() != SHARED && from.last().stream().allMatch(last -> isBehind(place, last))) {
                    row(place).ifPresent(rows::add);
                }
            }
            return rows.iterator();
        }

        private static boolean isBehind(Place place, RowKey last) {
            int partition = number(last.partition().hexValues().get(0));
            int row = last.clustering().isEmpty()
                    ? SHARED
                    : number(last.clustering().get(0));
            return place.compareTo(new Place(partition, row)) > 0;
        }

        private static int number(String hex) {
            return Integer.parseUnsignedInt(hex, 16);
        }

        @Override
        public CompletionStage<Optional<RowValues>> readRow(RowKey key) {
            int partition = number(key.partition().hexValues().get(0));
            Optional<RowValues> row = key.clustering().isEmpty()
                    ? cells.keySet().stream()
                            .filter(place -> place.partition() == partition && place.row() != SHARED)
                            .flatMap(place -> row(place).stream())
                            .findFirst()
                    : row(new Place(partition, number(key.clustering().get(0))));
            return CompletableFuture.completedFuture(row);
        }

        private Optional<RowValues> row(Place place) {
            List<Optional<ByteBuffer>> values = new ArrayList<>();
            values.add(Optional.of(ByteBuffer.allocate(8).putLong(0, place.partition())));
            values.add(Optional.of(bytes(place.partition())));
            values.add(Optional.of(bytes(place.row())));
            add(values, new Place(place.partition(), SHARED), "s");
            boolean lives = false;
            for (String column : List.of("a", "b", "m")) {
                lives |= add(values, place, column);
            }
            return lives ? Optional.of(at -> values.get(at).orElse(null)) : Optional.empty();
        }

        private boolean add(List<Optional<ByteBuffer>> values, Place place, String column) {
            Optional<Version> live = Optional.ofNullable(
                            cells.getOrDefault(place, Map.of()).get(column))
                    .filter(version -> version.value().isPresent());
            values.add(live.flatMap(Version::value).map(Side::bytes));
            values.add(live.map(version -> ByteBuffer.allocate(8).putLong(0, version.time())));
            values.add(live.filter(version -> version.expiresAtSecond() != NEVER_EXPIRES)
                    .map(version -> bytes(version.expiresAtSecond() - (int) (readAt / 1000))));
            return live.isPresent();
        }

        private static ByteBuffer bytes(int number) {
            return ByteBuffer.allocate(4).putInt(0, number);
        }
    }
}
