/**
 * Serializes clusters to inventory files and canonical JSON documents. The entry points are {@link ClusterDocument} and
 * {@link FieldChange}.
 */
@NullMarked
package io.convoy.inventory.document;

import org.jspecify.annotations.NullMarked;
