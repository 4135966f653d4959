package dev.warren.users.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.MigratedDatabase;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

    @Test
    void a_name_is_found_as_stored_and_with_or_without_its_punctuation_and_accents() throws SQLException {
        String table = """
                Pat Smith-O'Neill | oneill | O’Neill | o´neill | smithoneill | neill pat
                Lee DArcy         | D'Arcy | d arcy
                J.R. Sample       | jr sample | J. R. Sample | j.r.
                K. L. M. Muster   | klm | K.L.M.
                Fish&Chips/Co.    | fishchips | chips co | fish & chips
                Paweł Łoś         | pawel los | ŁOŚ
                Bjørn Ødegård     | bjorn odegard | bjoern oedegaard
                Jörg Weiß         | jorg weiss | JOERG WEISS | weiß
                Hans Mueller      | Müller
                Işık Đorđe        | isik dorde | IŞIK
                Þóra Æsa          | thora aesa
                Иван МакДак       | МакДак | иван
                山田・太郎          | 太郎
                www.shop.example  | shop
                Cafe@Home         | cafe home
                ?!
                """;
        var users = new Users(DATABASE);
        for (String line : table.lines().toList()) {
            List<String> spellings =
                    Stream.of(line.split("\\|")).map(String::strip).toList();
            UUID user = register(spellings.getFirst());
            for (String typed : spellings) {
                assertThat(users.search(typed, 10)).as(typed).containsExactly(user);
            }
        }
    }

    @Test
    void a_whole_name_is_found_even_if_it_is_the_beginning_of_too_many_others() throws SQLException {
        register("Jo Lindberg");
        register("Joanna Li");
        UUID user = register("Jo Li");

        assertThat(new Users(DATABASE).search("jo li", 4)).hasSize(3);
        assertThat(new Users(DATABASE).search("jo li", 3)).containsExactly(user);
    }

    @Test
    void a_name_that_normalization_makes_very_long_is_stored_and_found() throws SQLException {
        String name = "㌖".repeat(200);
        UUID user = register(name);

        assertThat(new Users(DATABASE).search(name.substring(1), 10)).containsExactly(user);
    }

    private static UUID register(String name) throws SQLException {
        var id = UUID.randomUUID();
        Sql.transact(
                DATABASE,
                tx -> Sql.update(tx, "insert into accounts values (?, ?, '0@example.org', 'EUR', 0, 0, 1)", id, name));
        return id;
    }
}
