package io.convoy.inventory.model;

/** Formats a count with the matching form of a noun, as in {@code 1 node} and {@code 3 nodes}. */
public final class Counted {

    private Counted() {}

    /** Formats a count with a noun whose plural is formed by appending "s". */
    public static String of(long number, String one) {
        return of(number, one, one + "s");
    }

    public static String of(long number, String one, String many) {
        return number + " " + (number == 1 ? one : many);
    }
}
