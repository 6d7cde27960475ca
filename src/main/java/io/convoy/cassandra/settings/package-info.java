/** What a node's {@code cassandra.yaml} says in effect, and which tokens new nodes get. Its door is {@link EffectiveSettings}. */
@NullMarked
package io.convoy.cassandra.settings;

import org.jspecify.annotations.NullMarked;
