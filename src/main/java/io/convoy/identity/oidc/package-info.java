/**
 * The OpenID Connect protocol: the provider's metadata and keys, the authorization code flow, and the validation of the
 * provider's tokens. The entry points are {@link AuthorizationCodeFlow} and {@link ProviderTokenVerifier}.
 */
@NullMarked
package io.convoy.identity.oidc;

import org.jspecify.annotations.NullMarked;
