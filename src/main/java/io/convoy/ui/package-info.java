/** The web console. Its pages call the features' services directly and use the same authorisation rules as the API. */
@NullMarked
package io.convoy.ui;

import org.jspecify.annotations.NullMarked;
