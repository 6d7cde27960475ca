package io.convoy.api;

import static io.restassured.RestAssured.given;

import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.util.List;
import java.util.Map;

/** Creates tokens through the API, relying on the test server not requiring a token from local callers. */
public final class TokensForTests {

    private TokensForTests() {}

    static Response made(String name, String... roles) {
        return given().contentType(ContentType.JSON)
                .body(Map.of("name", name, "roles", List.of(roles)))
                .post("/api/v1/tokens");
    }

    public static String token(String name, String... roles) {
        return made(name, roles).then().statusCode(201).extract().path("token");
    }

    public static RequestSpecification with(String token) {
        return given().header("Authorization", "Bearer " + token);
    }

    /** Returns the headers that a browser sends to the console after signing in with the token. */
    static String signedIn(String token) {
        return "Sec-Fetch-Site: same-origin\r\nCookie: convoy-session=" + session(token);
    }

    static String session(String token) {
        return given().redirects()
                .follow(false)
                .header("Sec-Fetch-Site", "same-origin")
                .formParam("token", token)
                .post("/sign-in")
                .then()
                .statusCode(303)
                .extract()
                .cookie("convoy-session");
    }
}
