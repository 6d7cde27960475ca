package io.convoy.cli.demo;

import io.convoy.base.ByteSize;
import io.convoy.cli.client.ConvoyClient;
import java.util.List;
import java.util.Map;

/** One cluster that the demo moves. */
interface DemoCluster extends AutoCloseable {

    /** As the inventory names it. */
    String name();

    /** What it is and where it goes, in a few words. */
    String story();

    /** Environment variables that the inventory's references name. */
    Map<String, String> secrets();

    /** The inventory with what only this machine knows; asked when the cluster runs. */
    default String completed(String inventory) {
        return inventory;
    }

    /** Starts its servers. */
    void start();

    /** Puts data into it, and what its clients need. */
    void fill(ByteSize data);

    /** Begins to use it, as applications would. */
    DemoUsers use(ConvoyClient convoy);

    /** What a look that has nothing to do with Convoy finds wrong after the move, or after its rollback. */
    default List<String> independentLook(boolean rolledBack) {
        return List.of();
    }

    /** Ends what runs for it besides the lab's nodes. */
    @Override
    default void close() {}
}
