package io.convoy.lab.servers;

import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;

/**
 * The main class of a ZooKeeper or MirrorMaker process in the lab, which delegates to the server's own main class. It
 * runs without Convoy's class path, so it must use only the JDK.
 */
public final class MainStarter {

    private MainStarter() {}

    /** Runs the main class that the first argument names, passing it the remaining arguments. */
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
