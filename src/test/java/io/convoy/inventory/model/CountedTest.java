package io.convoy.inventory.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.base.Plurals;
import org.junit.jupiter.api.Test;

class CountedTest {

    @Test
    void oneOfThemIsNotSeveral() {
        assertThat(Plurals.format(0, "node")).isEqualTo("0 nodes");
        assertThat(Plurals.format(1, "node")).isEqualTo("1 node");
        assertThat(Plurals.format(2, "entry", "entries")).isEqualTo("2 entries");
    }
}
