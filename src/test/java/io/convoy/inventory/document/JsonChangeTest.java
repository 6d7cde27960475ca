package io.convoy.inventory.document;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;
import org.junit.jupiter.api.Test;

class JsonChangeTest {

    @Test
    void onlyTheMembersThatDifferAreNamed() {
        List<JsonChange> changes = between(
                "{'same': 1, 'old': 2, 'inner': {'a': [1, 2], 'b': 3}}",
                "{'inner': {'a': [2, 1], 'b': 3}, 'same': 1, 'new': 4}");

        assertThat(changes)
                .extracting(change -> change.path() + " " + change.before() + " " + change.after())
                .containsExactly("[old] 2 ", "[inner, a] [1,2] [2,1]", "[new]  4");
    }

    @Test
    void treesWithTheSameMembersInAnotherOrderAreAlike() {
        assertThat(between("{'a': 1, 'b': 2}", "{'b': 2, 'a': 1}")).isEmpty();
    }

    private static List<JsonChange> between(String before, String after) {
        return JsonChange.between(tree(before), tree(after), JsonChange::findObjectMembers);
    }

    private static JsonNode tree(String json) {
        try {
            return new JsonMapper().readTree(json.replace('\'', '"'));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(json, e);
        }
    }
}
