package dev.warren.edge.proxies;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.bind.annotation.Bindable;
import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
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

    private static final Pattern CIDR = Pattern.compile("([0-9A-Fa-f.:]+)(?:/([0-9]{1,3}))?");

    ProxySettings {
        trusted =
                trusted.stream().map(String::strip).filter(it -> !it.isEmpty()).toList();
        trusted.forEach(ProxySettings::network);
    }

    List<IpSubnetFilterRule> networks() {
        return trusted.stream().map(ProxySettings::network).toList();
    }

    /** Netty would resolve a host name, whose address may change, so the address is checked first. */
    private static IpSubnetFilterRule network(String text) {
        Matcher parts = CIDR.matcher(text);
        byte[] address = parts.matches() ? NetUtil.createByteArrayFromIpAddressString(parts.group(1)) : null;
        if (address != null) {
            int maxBits = address.length * Byte.SIZE;
            int bits = parts.group(2) == null ? maxBits : Integer.parseInt(parts.group(2));
            if (bits <= maxBits) {
                return new IpSubnetFilterRule(parts.group(1), bits, IpFilterRuleType.ACCEPT);
            }
        }
        throw new ConfigurationException(
                ("TRUSTED_PROXIES: The setting edge.proxies.trusted must contain IP addresses or ranges,"
                                + " such as 10.0.0.7 or 10.0.0.0/8, but one was \"%s\"")
                        .formatted(text));
    }
}
