package io.convoy.cli.output;

/** Reports the properties of the terminal that receives the output. */
public final class Terminal {

    private static final int DEFAULT_WIDTH = 100;

    private Terminal() {}

    public static int width() {
        String columns = System.getenv("COLUMNS");
        return columns != null && columns.matches("\\d{2,4}") ? Integer.parseInt(columns) : DEFAULT_WIDTH;
    }

    /**
     * Returns whether the output is an interactive terminal on which lines can be redrawn. The launcher script detects
     * this and sets {@code CONVOY_TTY}.
     */
    public static boolean isInteractive() {
        return "1".equals(System.getenv("CONVOY_TTY")) && !"dumb".equals(System.getenv("TERM"));
    }
}
