package io.convoy.simulation;

/** Counts changes both in the world and in Convoy's database, to tell whether a restore has forgotten one. */
public final class ChangeCounter {

    private static final class Stored {
        int count;
    }

    private final Stored stored = new Stored();
    private int count;

    public void addToBackups(Beans beans) {
        beans.putStore(Stored.class, stored);
    }

    public void increment() {
        count++;
        stored.count++;
    }

    public boolean isAnyForgotten() {
        return stored.count < count;
    }
}
