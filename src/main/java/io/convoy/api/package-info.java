/**
 * The REST API. It only translates between HTTP and the services of the features. Its records define the JSON that
 * clients read.
 */
@NullMarked
package io.convoy.api;

import org.jspecify.annotations.NullMarked;
