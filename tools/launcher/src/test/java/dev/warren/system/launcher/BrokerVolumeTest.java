package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BrokerVolumeTest {

    /** The label of each volume of the fake engine, as {@code label=KEY=VALUE}; empty if it has none. */
    private final Map<String, String> labels = new HashMap<>(Map.of("broker-of-another-project", ""));

    private final BrokerVolume volume = new BrokerVolume("broker", this::docker);

    @Test
    void a_new_volume_gets_the_tested_image_and_keeps_it() {
        assertThat(volume.image()).isEqualTo(BrokerVolume.TESTED_IMAGE);

        volume.createIfMissing();

        assertThat(labels).containsKey("broker");
        assertThat(volume.image()).isEqualTo(BrokerVolume.TESTED_IMAGE);
        assertThat(volume.whyNotTheTestedImage()).isEmpty();
    }

    @Test
    void a_volume_of_the_floating_tag_is_not_downgraded() {
        labels.put("broker", "");

        volume.createIfMissing();

        assertThat(volume.image()).isEqualTo("rabbitmq:4-management");
        assertThat(volume.whyNotTheTestedImage().orElseThrow())
                .contains("rabbitmq:4-management", "./warren up --fresh", BrokerVolume.TESTED_IMAGE);
    }

    private List<String> docker(List<String> arguments) {
        if (arguments.get(1).equals("create")) {
            labels.put(arguments.getLast(), "label=" + arguments.get(arguments.indexOf("--label") + 1));
            return List.of(arguments.getLast());
        }
        String wanted = arguments.contains("--filter") ? arguments.getLast() + "=" : "";
        return labels.keySet().stream()
                .filter(name -> labels.get(name).startsWith(wanted))
                .toList();
    }
}
