package io.convoy.inventory.file;

import io.convoy.inventory.model.CountedNodes;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Quoted;

/** Parses and validates the integers of an inventory file. */
public final class Numbers {

    private Numbers() {}

    public static int nodes(String text) {
        int number = whole(text);
        if (number < 1 || number > CountedNodes.Group.MOST_NODES) {
            throw new IllegalArgumentException(number + " is not a valid number of nodes: write a number from 1 to "
                    + CountedNodes.Group.MOST_NODES + ", or leave the entry out");
        }
        return number;
    }

    public static int port(String text) {
        return Endpoint.port(whole(text));
    }

    private static int whole(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(Quoted.of(text) + " is not a whole number", e);
        }
    }
}
