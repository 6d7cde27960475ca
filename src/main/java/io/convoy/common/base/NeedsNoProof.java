package io.convoy.common.base;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/** Marks a method that makes a call which could destroy data, but that needs no {@link DeletionProof}. */
@Target(ElementType.METHOD)
public @interface NeedsNoProof {

    /** The reason why this use of the call loses no data. */
    String value();
}
