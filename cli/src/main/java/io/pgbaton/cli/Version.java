package io.pgbaton.cli;

import java.util.ResourceBundle;
import picocli.CommandLine.IVersionProvider;

/** Provides the output of {@code --version}: the version that the build took from pom.xml. */
final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
        String version = ResourceBundle.getBundle("io.pgbaton.cli.version").getString("version");
        return new String[] {"pgbaton " + version};
    }
}
