/** Presents the user directory as SCIM 2.0 resources (RFC 7643 and RFC 7644). */
@NullMarked
package io.convoy.identity.scim;

import org.jspecify.annotations.NullMarked;
