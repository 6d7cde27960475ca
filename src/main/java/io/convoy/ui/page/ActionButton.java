package io.convoy.ui.page;

import io.convoy.identity.roles.Permission;

/**
 * A button that says what it will do and asks for a confirmation. The {@code act} tag renders it for users who have the
 * permission. The page stays where it is, and shows an error inside the button's form.
 *
 * @param id the action's name, unique among the buttons of one subject
 * @param label the short text of the closed button
 * @param title the text of the button that confirms; it names the subject
 * @param url where the form is posted
 * @param requiresReason whether the form asks for a reason for the audit record
 */
public record ActionButton(
        String id,
        String label,
        String title,
        String url,
        Permission permission,
        boolean requiresReason,
        String consequence) {}
