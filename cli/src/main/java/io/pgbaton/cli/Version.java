package io.pgbaton.cli;

import java.util.ResourceBundle;
import picocli.CommandLine.IVersionProvider;

/** Provides the output of {@code --version}: the version that the build took from pom.xml. */
public final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {"pgbaton " + number()};
    }

    /** Returns the version without the product's name. */
    public static String number() {
        return ResourceBundle.getBundle("io.pgbaton.cli.version").getString("version");
    }
}
