package io.pgbaton.cli.apply;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Validates the value of {@code --tool}, which becomes part of an etcd key. */
final class ToolName implements ITypeConverter<String> {

    @Override
    public String convert(String value) {
        if (!value.matches("[a-z0-9][a-z0-9-]{0,62}")) {
            throw new TypeConversionException(
                    "a tool name must consist of at most 63 lower-case letters, digits and hyphens, for example ansible");
        }
        return value;
    }
}
