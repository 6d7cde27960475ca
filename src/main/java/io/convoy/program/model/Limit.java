package io.convoy.program.model;

import io.convoy.base.ByteSize;
import io.convoy.program.selection.Dimension;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Upper bounds on concurrent migrations, applied to each value of a dimension or to one value.
 *
 * @param by the dimension by which clusters are grouped
 * @param only the single value that is bounded, or empty to bound each value separately
 * @param clusters the maximum number of migrating clusters
 * @param nodes the maximum total of new nodes of the migrating clusters
 * @param bytesPerSecond the maximum total copy rate
 * @param pastReturn the maximum number of migrating clusters past their point of no return
 */
public record Limit(
        Dimension by,
        Optional<String> only,
        Optional<Long> clusters,
        Optional<Long> nodes,
        Optional<ByteSize> bytesPerSecond,
        Optional<Long> pastReturn) {

    public Limit {
        only = only.map(by::canonical);
    }

    public Stream<Bound> bounds() {
        return Stream.of(
                        clusters.map(most -> bound(Measure.CLUSTERS, most)),
                        nodes.map(most -> bound(Measure.NODES, most)),
                        bytesPerSecond.map(most -> bound(Measure.BYTES_PER_SECOND, most.bytes())),
                        pastReturn.map(most -> bound(Measure.PAST_RETURN, most)))
                .flatMap(Optional::stream);
    }

    private Bound bound(Measure measure, long most) {
        return new Bound(by, only, measure, most);
    }
}
