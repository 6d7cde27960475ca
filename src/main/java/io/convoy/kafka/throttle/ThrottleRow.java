package io.convoy.kafka.throttle;

import io.convoy.base.RunId;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

/**
 * A row of {@code kafka_throttle}: the throttle that a run has set on one cluster. The column {@code laid} holds its
 * settings in the format of {@link ThrottleText}.
 */
@Entity
@Table(name = "kafka_throttle")
class ThrottleRow {

    @Id
    String cluster;

    @Column
    UUID run;

    @Column(name = "bytes_per_second")
    long bytesPerSecond;

    @Column
    String laid;

    protected ThrottleRow() {}

    ThrottleRow(String cluster, Throttle throttle) {
        this.cluster = cluster;
        updateFrom(throttle);
    }

    final void updateFrom(Throttle throttle) {
        run = throttle.run().value();
        bytesPerSecond = throttle.bytesPerSecond();
        laid = ThrottleText.format(throttle);
    }

    Throttle toThrottle() {
        return ThrottleText.parse(new RunId(run), bytesPerSecond, laid);
    }
}
