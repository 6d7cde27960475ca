package io.convoy.program.selection;

/**
 * Matches text against patterns in which {@code *} stands for any text. It never backtracks: each literal between two
 * stars is searched for once.
 */
public final class Wildcards {

    private Wildcards() {}

    public static boolean fits(String text, String pattern) {
        String[] pieces = pattern.split("\\*", -1);
        String last = pieces[pieces.length - 1];
        if (pieces.length == 1) {
            return text.equals(pattern);
        }
        int end = text.length() - last.length();
        if (!text.startsWith(pieces[0]) || !text.endsWith(last) || end < pieces[0].length()) {
            return false;
        }
        int from = pieces[0].length();
        for (int i = 1; i < pieces.length - 1; i++) {
            // The earliest match is always best, because it leaves the most text for the remaining literals.
            int found = text.indexOf(pieces[i], from);
            if (found < 0 || found + pieces[i].length() > end) {
                return false;
            }
            from = found + pieces[i].length();
        }
        return true;
    }
}
