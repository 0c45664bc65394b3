package io.pgbaton.cli;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Validates option values that are recorded and later shown on one line. The text must not be blank
 * or contain control characters such as line breaks.
 */
public final class OneLine implements ITypeConverter<String> {

    @Override
    public String convert(String value) {
        if (value.isBlank()) {
            throw new TypeConversionException("the value is blank; enter a meaningful text");
        }
        if (value.chars().anyMatch(Character::isISOControl)) {
            throw new TypeConversionException(
                    "the value contains control characters; enter a single line of text");
        }
        return value.strip();
    }
}
