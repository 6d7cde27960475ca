package io.convoy.ui.page;

import java.time.Duration;

/**
 * How much later a migration ends than in the baseline (the saved schedule), in whole days.
 *
 * @param days negative if it ends sooner
 */
public record Slip(long days) {

    public static Slip of(Duration slip) {
        return new Slip(Math.round(slip.toHours() / 24.0));
    }

    public String text() {
        return days == 0 ? "on time" : Math.abs(days) + (days > 0 ? " d late" : " d early");
    }

    public String colour() {
        return days > 0 ? "warn" : days < 0 ? "good" : "quiet";
    }
}
