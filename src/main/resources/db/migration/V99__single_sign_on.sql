-- The last known discovery document and public keys of the identity provider, as JSON.
create table identity_provider (
    issuer    text primary key,
    discovery text not null,
    key_set   text not null
);

-- Console sessions that began at the identity provider. The session's key is stored only as its hash. The ID token is
-- the provider's hint at sign-out; Convoy does not accept it as a credential.
create table provider_session (
    hash             text        primary key,
    issuer           text        not null,
    person           text        not null,
    subject          text        not null,
    provider_session text        not null,
    groups           text        not null,
    id_token         text        not null,
    signed_in_at     timestamptz not null
);
