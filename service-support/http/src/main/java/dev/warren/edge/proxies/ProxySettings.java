package dev.warren.edge.proxies;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.bind.annotation.Bindable;
import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reverse proxies in front of this service, under {@code edge.proxies}.
 *
 * @param trusted The comma-separated addresses of trusted proxies, such as {@code 10.0.0.7} or {@code 10.0.0.0/8}. The
 *     headers {@code Forwarded} and {@code X-Forwarded-For}, {@code -Proto}, {@code -Host}, {@code -Port} and
 *     {@code -Prefix} are accepted only from these addresses. By default, no proxy is trusted.
 */
@ConfigurationProperties("edge.proxies")
record ProxySettings(@Bindable(defaultValue = "") List<String> trusted) {

    ProxySettings {
        trusted =
                trusted.stream().map(String::strip).filter(it -> !it.isEmpty()).toList();
        trusted.forEach(Network::parse);
    }

    List<Network> networks() {
        return trusted.stream().map(Network::parse).toList();
    }

    /** One address or many of a kind, in the form of CIDR. Immutable. */
    record Network(IpSubnetFilterRule rule) {

        private static final Pattern FORM = Pattern.compile("([0-9A-Fa-f.:]+)(?:/([0-9]{1,3}))?");
        private static final int BITS_OF_IPV4 = 32;
        private static final int BITS_OF_IPV6 = 128;

        /** @throws ConfigurationException {@code TRUSTED_PROXIES}: names are not looked up, as what they say may change */
        static Network parse(String text) {
            Matcher parts = FORM.matcher(text);
            if (parts.matches()) {
                String address = parts.group(1);
                boolean isIpv4 = NetUtil.isValidIpV4Address(address);
                int most = isIpv4 ? BITS_OF_IPV4 : BITS_OF_IPV6;
                int bits = parts.group(2) == null ? most : Integer.parseInt(parts.group(2));
                if (bits <= most && (isIpv4 || NetUtil.isValidIpV6Address(address))) {
                    return new Network(new IpSubnetFilterRule(address, bits, IpFilterRuleType.ACCEPT));
                }
            }
            throw new ConfigurationException(
                    ("TRUSTED_PROXIES: The setting edge.proxies.trusted must contain IP addresses or ranges,"
                                    + " such as 10.0.0.7 or 10.0.0.0/8, but one was \"%s\"")
                            .formatted(text));
        }

        boolean has(InetAddress address) {
            return rule.matches(new InetSocketAddress(address, 0));
        }
    }
}
