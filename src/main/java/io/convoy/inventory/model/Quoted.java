package io.convoy.inventory.model;

/** Quotes user input for an error message: in single quotes, on one line, and truncated to 80 characters. */
public final class Quoted {

    private static final int MAX_LENGTH = 80;

    private Quoted() {}

    public static String of(String text) {
        String oneLine = text.replaceAll("\\p{Cntrl}", " ");
        return oneLine.length() <= MAX_LENGTH ? "'" + oneLine + "'" : "'" + oneLine.substring(0, MAX_LENGTH) + "…'";
    }
}
