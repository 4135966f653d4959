package dev.warren.system.bench;

import dev.warren.local.errors.LocalException;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.EOFException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import javax.net.ssl.SSLException;

/**
 * The load generator. It serves all its connections on one thread, to leave the processors to the measured system. An
 * order that is due while every connection waits for a response is sent late, and its time counts from when it was due.
 */
final class Driver {
    private static final long LONGEST_ANSWER_MINUTES = 10;

    private final Subject subject;
    private final int connections;
    private final List<OrderRequest> requests;

    /** @param users whose credit is large enough */
    Driver(Subject subject, int connections, List<String> users) {
        this.subject = subject;
        this.connections = connections;
        this.requests = OrderRequest.all(subject, users);
    }

    /**
     * Blocks until the last order is accepted.
     *
     * @throws LocalException {@code ORDER_REFUSED}, {@code NO_ANSWER}
     */
    Placed place(Load load, IntConsumer progress) throws InterruptedException {
        EventLoopGroup thread = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try {
            var placing = new Placing(load, progress, thread.next());
            return placing.begun().get(LONGEST_ANSWER_MINUTES, TimeUnit.MINUTES);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof LocalException refused ? refused : noAnswer(String.valueOf(e.getCause()), e);
        } catch (TimeoutException e) {
            throw noAnswer(
                    "%s orders were not all accepted within %s min. Measure with fewer orders"
                            .formatted(load.orders(), LONGEST_ANSWER_MINUTES),
                    e);
        } finally {
            thread.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }

    private LocalException noAnswer(String why, Exception cause) {
        return new LocalException(
                "NO_ANSWER", "%s did not respond to an order: %s".formatted(subject.orderService(), why), cause);
    }

    /**
     * Orders that were accepted.
     *
     * @param from when the first was due, by this machine's clock
     * @param lastedNanos until the last was accepted
     */
    record Placed(Instant from, long lastedNanos, List<Order> orders) {

        /**
         * @param dueNanos when it should have left, in nanoseconds since the first
         * @param acceptedNanos when its 202 was there, likewise
         */
        record Order(UUID id, long dueNanos, long acceptedNanos) {}
    }

    /** The orders of one load. One thread tells when they are due; all else happens on the thread of the connections. */
    private final class Placing {
        private static final int PROGRESS_EVERY = 50;
        private static final int LARGEST_ANSWER = 1 << 16;

        private final Load load;
        private final IntConsumer progress;
        private final EventLoop thread;
        private final String keys = UUID.randomUUID().toString();

        /** Completed with the time of the last, in nanoseconds since the first was due. */
        private final CompletableFuture<Long> placed = new CompletableFuture<>();

        private final List<Placed.Order> accepted = new ArrayList<>();

        /** Taken in turn: the server closes one that is not used for minutes. */
        private final Deque<OrderConnection> idle = new ArrayDeque<>();

        private int waiting;
        private int next;
        private long start;

        Placing(Load load, IntConsumer progress, EventLoop thread) {
            this.load = load;
            this.progress = progress;
            this.thread = thread;
        }

        /**
         * Connects, and blocks until the last order is due.
         *
         * @return completed when the last is accepted, or the first is not
         */
        CompletableFuture<Placed> begun() throws InterruptedException {
            var bootstrap = new Bootstrap()
                    .group(thread)
                    .channel(NioSocketChannel.class)
                    .option(ChannelOption.TCP_NODELAY, true)
                    .handler(new ChannelInitializer<Channel>() {
                        @Override
                        protected void initChannel(Channel channel) throws SSLException {
                            var connection = new OrderConnection(channel);
                            URI orderService = subject.orderService();
                            if (orderService.getScheme().equals("https")) {
                                channel.pipeline()
                                        .addLast(SslContextBuilder.forClient()
                                                .endpointIdentificationAlgorithm("HTTPS")
                                                .build()
                                                .newHandler(
                                                        channel.alloc(),
                                                        orderService.getHost(),
                                                        orderService.getPort()));
                            }
                            channel.pipeline()
                                    .addLast(
                                            new HttpClientCodec(),
                                            new HttpObjectAggregator(LARGEST_ANSWER),
                                            connection);
                            idle.add(connection);
                        }
                    });
            for (int n = 0; n < connections; n++) {
                bootstrap
                        .connect(
                                subject.orderService().getHost(),
                                subject.orderService().getPort())
                        .sync();
            }
            Instant from = Instant.now();
            start = System.nanoTime();
            for (int n = 0; n < load.orders() && !placed.isDone(); n++) {
                waitUntil(load.due(n, now()));
                thread.execute(this::placeOneMore);
            }
            return placed.thenApply(nanos -> new Placed(from, nanos, accepted));
        }

        private void waitUntil(long due) {
            for (long left = due - now(); left > 0; left = due - now()) {
                LockSupport.parkNanos(left);
            }
        }

        private long now() {
            return System.nanoTime() - start;
        }

        private void placeOneMore() {
            waiting++;
            placeWaiting();
        }

        private void placeWaiting() {
            while (waiting > 0 && !idle.isEmpty()) {
                waiting--;
                int n = next++;
                idle.pop().place(requests.get(n % requests.size()), keys + "-" + n, load.due(n, now()));
            }
        }

        private void accepted(OrderConnection connection, UUID order, long due) {
            accepted.add(new Placed.Order(order, due, now()));
            if (accepted.size() % PROGRESS_EVERY == 0) {
                progress.accept(accepted.size());
            }
            if (accepted.size() == load.orders()) {
                placed.complete(now());
            }
            idle.add(connection);
            placeWaiting();
        }

        /** One connection, over which orders are placed one after the other; used by the thread of its channel alone. */
        private final class OrderConnection extends SimpleChannelInboundHandler<FullHttpResponse> {

            private final Channel channel;
            private long due;

            OrderConnection(Channel channel) {
                this.channel = channel;
            }

            /** Sends it; the one before must have been accepted. */
            void place(OrderRequest order, String key, long dueThen) {
                due = dueThen;
                ByteBuf body = Unpooled.wrappedBuffer(order.body().getBytes(StandardCharsets.UTF_8));
                var request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/orders", body);
                request.headers()
                        .set(HttpHeaderNames.HOST, subject.orderService().getAuthority())
                        .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON)
                        .set(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes())
                        .set("Idempotency-Key", key);
                order.headers().forEach(request.headers()::set);
                channel.writeAndFlush(request, channel.voidPromise());
            }

            @Override
            protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
                if (!response.status().equals(HttpResponseStatus.ACCEPTED)) {
                    placed.completeExceptionally(new LocalException(
                            "ORDER_REFUSED",
                            ("The benchmark stopped because an order was not accepted. Expected status 202 but"
                                            + " received %s %s")
                                    .formatted(
                                            response.status(),
                                            response.content().toString(StandardCharsets.UTF_8))));
                    return;
                }
                String location = response.headers().get(HttpHeaderNames.LOCATION);
                accepted(this, UUID.fromString(location.substring(location.lastIndexOf('/') + 1)), due);
            }

            @Override
            public void channelInactive(ChannelHandlerContext context) {
                placed.completeExceptionally(new EOFException(subject.orderService() + " has closed a connection"));
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                placed.completeExceptionally(cause);
            }
        }
    }
}
