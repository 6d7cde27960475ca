package io.convoy.inventory.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameFilterTest {
    @ParameterizedTest
    @CsvSource({
        "shop.*,,shop.orders,shop.orders",
        "shop.*,,shopping,",
        "shop*,,*-dlq,shop*-dlq",
        "shop*,*-dlq,*-dlq,",
        "*,shop*,shop.*,",
        "*,shop.a,shop.*,shop.*",
        "a*x,,a*y,",
        "*a*,,*b*,*",
        "a,,b,"
    })
    void filtersOverlapIfANameCanMatchBoth(
            String include, @Nullable String exclude, String otherInclude, @Nullable String overlap) {
        NameFilter filter =
                new NameFilter(List.of(include), Stream.ofNullable(exclude).toList());
        NameFilter other = new NameFilter(List.of(otherInclude), List.of());

        assertThat(filter.findOverlap(other))
                .isEqualTo(other.findOverlap(filter))
                .isEqualTo(Optional.ofNullable(overlap));
    }
}
