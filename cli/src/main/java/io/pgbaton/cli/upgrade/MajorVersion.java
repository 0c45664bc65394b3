package io.pgbaton.cli.upgrade;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a PostgreSQL version such as 18 or 18.1, and returns the major version. */
final class MajorVersion implements ITypeConverter<Integer> {

    private static final Pattern WRITTEN = Pattern.compile("([1-9][0-9])(\\.[0-9]+)?");

    @Override
    public Integer convert(String text) {
        Matcher written = WRITTEN.matcher(text.strip());
        if (!written.matches()) {
            throw new TypeConversionException(
                    "'" + text + "' is not a major version of PostgreSQL, such as 18");
        }
        return Integer.valueOf(written.group(1));
    }
}
