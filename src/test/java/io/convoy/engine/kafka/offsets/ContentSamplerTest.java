package io.convoy.engine.kafka.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.RecordDigest;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContentSamplerTest {
    private final MirroredLogs logs = new MirroredLogs();

    @BeforeEach
    void copyRecords() {
        IntStream.range(0, 200).forEach(index -> logs.append(index, index, index));
    }

    @Test
    void theNewestRecordsAndSomeFromTheMiddleAreCompared() {
        assertThat(logs.sample(true)).isEqualTo(new ContentSampler.Result(40, 0, Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(longs = {100, 110, 180, 199})
    void aMissingRecordIsNamed(long offset) {
        logs.copy.records.remove(offset);

        assertThat(logs.sample(true).difference().orElseThrow()).contains("offset " + offset + " of partition 0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changedValuesAreADifference(boolean isCompacted) {
        logs.copy.isCompacted = isCompacted;
        logs.copy.records.replaceAll(
                (offset, record) -> new RecordDigest(offset, record.timestamp(), false, record.key(), -1));

        assertThat(logs.sample(true).difference()).isPresent();
    }

    @Test
    void swappedRecordsAreADifference() {
        logs.copy.end = 190;
        logs.copy.append(191, 191, 191);
        logs.copy.append(190, 190, 190);
        logs.copy.end = 200;

        assertThat(logs.sample(true).difference()).isPresent();
    }

    @Test
    void recordsThatHaveExpiredInTheCopyAreCountedButAreNoDifference() {
        logs.copy.deleteBefore(185);

        assertThat(logs.sample(true)).isEqualTo(new ContentSampler.Result(15, 25, Optional.empty()));
    }

    @Test
    void theDestinationsOwnRecordsMayLieBetweenTheCopiesAndShowInTheOtherDirection() {
        assertThat(logs.sample(false).difference()).isEmpty();
        IntStream.range(0, 1_000).forEach(index -> logs.copy.append(300, 999, index));
        logs.append(200, 200, 200);

        assertThat(logs.sample(true)).isEqualTo(new ContentSampler.Result(40, 0, Optional.empty()));
        assertThat(logs.sample(false).difference()).isPresent();
    }

    @Test
    void aCopyBeyondTheSearchedRecordsIsCountedButIsNoDifference() {
        logs.sync();
        IntStream.range(0, 200_000).forEach(index -> logs.copy.append(300, 999, index));
        logs.append(301, 200, 200);

        assertThat(logs.sample(true)).isEqualTo(new ContentSampler.Result(39, 1, Optional.empty()));
    }

    @Test
    void copiesThatArriveDuringTheComparisonAreNotTakenForAClientsRecords() {
        logs.copy.copied = 100;
        logs.copy.beforeBoundsAreRead = () -> logs.copy.copied = 200;

        assertThat(logs.listTopicsWithOwnRecords()).isEmpty();
    }
}
