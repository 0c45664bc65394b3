package io.pgbaton.lab;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test class whose lab is started with {@link LabBuilder#training}. Such classes run first,
 * so that the JVMs of later labs can use the AOT caches that they recorded. Together, these classes
 * start every program that has a cache.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface RecordsAotCaches {}
