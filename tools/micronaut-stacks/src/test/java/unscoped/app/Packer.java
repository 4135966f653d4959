package unscoped.app;

import com.example.stacks.UnseenListenersTest.Placed;
import dev.warren.micronaut.WarrenListener;

class Packer {
    @WarrenListener
    void pack(Placed placed) {}
}
