package dev.warren.users.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.MigratedDatabase;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class UsersIT {
    @RegisterExtension
    static final MigratedDatabase DATABASE = new MigratedDatabase();

    private static final List<String> PEOPLE = List.of(
            "Ada King-Noël;Ada@Example.com", "Adam O'Brien;ada@example.com.au", "Émilie Жукова;e_z@example.org");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ada@EXAMPLE.com | [0]
            ada@exa         | [0, 1]
            ADA             | [0, 1]
            noel, ada       | [0]
            o’brien         | [1]
            emilie          | [2]
            жуков           | [2]
            e_z             | [2]
            %@example.com   | []
            ':* & !(        | []
            """)
    void people_are_found_by_the_beginning_of_their_address_or_of_their_names(String typed, String found)
            throws SQLException {
        for (String it : PEOPLE) {
            Sql.transact(
                    DATABASE,
                    tx -> Sql.update(
                            tx,
                            "insert into accounts values (?, ?, ?, 'EUR', 0, 0, 1)",
                            new UUID(0, PEOPLE.indexOf(it)),
                            it.split(";")[0],
                            it.split(";")[1]));
        }

        assertThat(new Users(DATABASE)
                        .search(typed, 10).stream()
                                .map(UUID::getLeastSignificantBits)
                                .sorted()
                                .toList())
                .hasToString(found);
    }
}
