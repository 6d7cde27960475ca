package io.convoy.lab.servers;

import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;

/**
 * The first class of a lab's ZooKeeper or MirrorMaker process, which becomes the server. It runs without Convoy's class path, so it
 * uses the JDK only.
 */
public final class MainStarter {

    private MainStarter() {}

    /** Takes the server's own main class, and what that one is to be told. */
    public static void main(String[] arguments) throws Exception {
        try {
            Class.forName(arguments[0]).getMethod("main", String[].class).invoke(null, (Object)
                    Arrays.copyOfRange(arguments, 1, arguments.length));
        } catch (InvocationTargetException e) {
            e.printStackTrace();
            System.exit(1);
        }
    }
}
