/** The users and groups that an identity provider has provisioned. */
@NullMarked
package io.convoy.identity.directory;

import org.jspecify.annotations.NullMarked;
