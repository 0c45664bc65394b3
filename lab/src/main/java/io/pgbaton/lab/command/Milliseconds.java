package io.pgbaton.lab.command;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration in milliseconds, written as {@code 80ms} or {@code 80}. */
final class Milliseconds implements ITypeConverter<Integer> {

    private static final Pattern FORM = Pattern.compile("(\\d{1,4}) *(ms)?");

    @Override
    public Integer convert(String text) {
        Matcher form = FORM.matcher(text.strip());
        if (!form.matches()) {
            throw new TypeConversionException(
                    "'" + text + "' is not a duration in milliseconds, such as 80ms");
        }
        return Integer.valueOf(form.group(1));
    }
}
