package io.convoy.identity.tokens;

import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;

/** Stores tokens in PostgreSQL, with their secrets hashed. Every method joins the caller's transaction. */
@ApplicationScoped
class TokenStore implements PanacheRepositoryBase<TokenRow, String> {}
