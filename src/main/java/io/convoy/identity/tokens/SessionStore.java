package io.convoy.identity.tokens;

import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;

/** Stores sessions in PostgreSQL, with their keys hashed. Every method joins the caller's transaction. */
@ApplicationScoped
class SessionStore implements PanacheRepositoryBase<SessionRow, String> {}
