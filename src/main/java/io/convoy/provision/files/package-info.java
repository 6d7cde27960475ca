/** Renders orders as configuration files and as JSON. Begin with {@code NodeFiles}. */
@NullMarked
package io.convoy.provision.files;

import org.jspecify.annotations.NullMarked;
