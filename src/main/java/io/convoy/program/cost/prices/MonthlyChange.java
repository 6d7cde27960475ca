package io.convoy.program.cost.prices;

/** The change of the monthly cost, named so that its amount is never negative. */
public record MonthlyChange(String label, Amount amount) {

    public static MonthlyChange ofSaving(Amount saving) {
        return saving.knownUsd() < 0
                ? new MonthlyChange("Added cost per month", saving.times(-1))
                : new MonthlyChange("Saving per month", saving);
    }
}
