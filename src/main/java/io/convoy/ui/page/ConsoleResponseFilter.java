package io.convoy.ui.page;

import io.convoy.api.http.ProblemBody;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import org.jboss.resteasy.reactive.server.ServerResponseFilter;

/**
 * Post-processes the console's responses: it renders API problems as HTML pages, disables caching, and clears a flash
 * message once it has been shown.
 */
class ConsoleResponseFilter {

    private final PageSupport pages;

    ConsoleResponseFilter(PageSupport pages) {
        this.pages = pages;
    }

    /** The template of an error page. */
    @CheckedTemplate(basePath = "page", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record ProblemPage(PageView page, ProblemBody problem) implements TemplateInstance {}

    @ServerResponseFilter
    void filterResponse(ContainerRequestContext request, ContainerResponseContext response) {
        if (!request.getUriInfo().getPath().startsWith("/ui")) {
            return;
        }
        response.getHeaders().putSingle(HttpHeaders.CACHE_CONTROL, "no-store");
        if (response.getEntity() instanceof ProblemBody problem) {
            String html = new ProblemPage(pages.createProblemView(problem.title()), problem).render();
            response.setEntity(html, null, MediaType.TEXT_HTML_TYPE.withCharset("UTF-8"));
        }
        if (request.getCookies().containsKey(PageSupport.FLASH_COOKIE) && response.getStatus() == 200) {
            response.getHeaders().add(HttpHeaders.SET_COOKIE, PageSupport.flashCookie("", 0));
        }
    }
}
