package dev.warren;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonPOJOBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Handlers, sagas and deciders all read their events through the contract. */
class MisnamedFieldsTest {
    @Event("depot.loaded.v1")
    record Loaded(
            String truckId,
            @JsonAlias("mass") int grossWeight,
            Driver driver,
            List<Pallet> pallets,
            Map<String, Pallet> byDock) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Pallet(int boxCount) {}

    static class Driver {
        public String licenceClass = "B";
    }

    private static Object read(WarrenBuilder service, String json) {
        return service.publishes(Loaded.class)
                .contract()
                .read("depot.loaded.v1", json.replace('\'', '"').getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'TRUCKID':'t'}                                    | TRUCKID       | truckId
            {'truck-id':'t','truckId':null}                    | truck-id      | truckId
            {'TruckId':'t','x':{'TruckId':'t','truckId':'t'}}  | TruckId       | truckId
            {'truckId':'t','Gross Weight':9}                   | Gross Weight  | grossWeight
            {'driver':{'licence_class':'C'}}                   | licence_class | licenceClass
            {'pallets':[{'boxCount':1},{'box.count':2}]}       | box.count     | boxCount
            {'byDock':{'a':{'boxCount':1},'b':{'BoxCount':2}}} | BoxCount      | boxCount
            """)
    void a_value_under_another_spelling_is_refused_at_any_depth(String json, String unknown, String known) {
        assertThatThrownBy(() -> read(Warren.service("depot"), json))
                .hasMessageContainingAll('"' + unknown + '"', '"' + known + '"', "@JsonAlias", "json(");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{'truckId':'t','trailerId':{'truck_id':'u'},'pallets':[{'colour':{'box_count':1}}]}",
                "{'truck_id':'t','truckId':'t'}",
                "{'truck_id':'t','truckId':'t','byDock':{'truck_id':{}},'trailer':{'truck_id':'u'}}",
                "{'gross_weight':9,'mass':9}",
                "{'truck_id':null}",
                "{'byDock':{'truck_id':{}}}"
            })
    void fields_may_be_added_omitted_or_sent_in_both_spellings(String json) {
        assertThat(read(Warren.service("depot"), json)).isInstanceOf(Loaded.class);
    }

    @Test
    void the_mapper_of_the_application_decides_which_spelling_is_known_and_stays_strict() {
        var strict = new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE);
        var service = Warren.service("depot").json(strict);

        assertThat(read(service, "{'truck-id':'t','pallets':[{'box-count':2,'new':1}]}"))
                .isEqualTo(new Loaded("t", 0, null, List.of(new Pallet(2)), null));
        assertThatThrownBy(() -> read(service, "{'pallets':[{'boxCount':2}]}")).hasMessageContaining("\"box-count\"");
        assertThatThrownBy(() -> read(service, "{'new':1}")).hasMessageContaining("Unrecognized field");
        assertThat(strict.getRegisteredModuleIds()).isEmpty();
    }

    /** The shape of a Lombok class with {@code @Jacksonized}. */
    @Event("depot.scanned.v1")
    @JsonDeserialize(builder = Scanned.Builder.class)
    static final class Scanned {
        private String qCode;
        private boolean isSealed;

        public String getQCode() {
            return qCode;
        }

        public boolean isSealed() {
            return isSealed;
        }

        @JsonPOJOBuilder(withPrefix = "")
        static final class Builder {
            private final Scanned result = new Scanned();

            public Builder qCode(String value) {
                result.qCode = value;
                return this;
            }

            public Builder isSealed(boolean value) {
                result.isSealed = value;
                return this;
            }

            public Scanned build() {
                return result;
            }
        }
    }

    @Test
    void a_builder_reads_the_names_that_the_getters_were_written_under() {
        var contract = Warren.service("depot").publishes(Scanned.class).contract();
        Scanned sent = new Scanned.Builder().qCode("q7").isSealed(true).build();

        Object received = contract.read("depot.scanned.v1", contract.write("depot.scanned.v1", sent));

        assertThat(received).usingRecursiveComparison().isEqualTo(sent);
    }
}
