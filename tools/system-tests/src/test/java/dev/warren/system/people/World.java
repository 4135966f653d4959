package dev.warren.system.people;

import dev.warren.events.OrderLine;
import java.util.ArrayList;
import java.util.List;

/** One paid order: Warren, Stripe, and what has really happened to the goods and the money. */
final class World implements Stripe.Listener {

    final Network network = new Network();
    final Story story;
    final Goods goods;
    final Debt debt;
    final Stripe stripe;
    final Services services;
    final Shop shop;
    final Accountant accountant;

    /** The units that the customer had in mind when they went to their bank. */
    List<Unit> disputed = List.of();

    /** The amounts of the failed refunds that the Dashboard has not made again. */
    final List<Integer> failures = new ArrayList<>();

    private int names;

    World(List<OrderLine> lines, Stripe.NewRefunds newRefunds, Story story) {
        this.story = story;
        goods = new Goods(lines);
        stripe = new Stripe(Euros.sum(lines.stream().map(OrderLine::amount)), newRefunds, this);
        debt = new Debt(goods, stripe::returned);
        services = new Services(lines, stripe, network);
        shop = new Shop(services);
        accountant = new Accountant(services);
    }

    String newKey() {
        return "k" + next();
    }

    /** Returns a new number for a key, a parcel or an address. */
    int next() {
        return ++names;
    }

    @Override
    public void refundedByWarren(int amount) {
        story.add("    Warren refunds " + amount + " at Stripe");
        debt.warrenPaid();
    }

    @Override
    public void changed() {
        network.sendForStripe(services::webhook);
    }
}
