package io.convoy.identity.tokens;

import io.convoy.base.Actor;
import io.convoy.identity.roles.Grants;

/** The actor that a token identifies, with the token's grants. */
public record TokenHolder(Actor actor, Grants grants) {}
