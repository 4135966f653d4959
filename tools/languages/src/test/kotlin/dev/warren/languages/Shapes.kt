package dev.warren.languages

import com.fasterxml.jackson.annotation.JsonAlias
import com.fasterxml.jackson.annotation.JsonCreator
import com.fasterxml.jackson.annotation.JsonFormat
import com.fasterxml.jackson.annotation.JsonIgnore
import com.fasterxml.jackson.annotation.JsonProperty
import com.fasterxml.jackson.annotation.JsonSubTypes
import com.fasterxml.jackson.annotation.JsonTypeInfo
import com.fasterxml.jackson.annotation.JsonValue
import java.math.BigDecimal
import java.time.Instant
import java.time.LocalDate
import java.time.OffsetDateTime
import java.util.UUID
import kotlin.time.Duration
import kotlin.time.Duration.Companion.nanoseconds
import kotlin.time.Duration.Companion.seconds

@JvmInline value class Cents(val amount: Long)
@JvmInline value class Ref(val id: UUID)
@JvmInline value class Secret(private val text: String)
@JvmInline value class Code(@get:JsonValue val text: String)

data class Plain(val id: UUID, val total: BigDecimal, val at: Instant, val day: LocalDate, val offset: OffsetDateTime)
data class JavaDuration(val wait: java.time.Duration)
data class Collected(val tags: Set<String>, val counts: Map<String, Int>, val notes: List<String?>)
data class Capitals(val isPaid: Boolean = false, val eTag: String? = null, val URL: String? = null, val xAxis: Int = 0)
data class IsText(val isbn: String? = null, val isOpen: Boolean? = null, val isCode: String? = null)
data class Enumerated(val cabin: Cabin, val byCabin: Map<Cabin, Int>)
data class NullForDefault(val note: String? = "none")
data class OneField(val id: String)
data class ParamRenamed(val order: String, @param:JsonProperty("coupon") val discountCode: String? = null)
data class RequiredRenamed(@param:JsonProperty("order_id") val orderId: String, @param:JsonProperty("is_paid") val isPaid: Boolean)
data class AllRenamed(@param:JsonProperty("a") val first: String? = null, @param:JsonProperty("b") val second: String? = null)
data class GetterRenamed(val order: String, @get:JsonProperty("coupon") val discountCode: String? = null)
data class FieldRenamed(val order: String, @field:JsonProperty("coupon") val discountCode: String? = null)
data class TwiceRenamed(@param:JsonProperty("in") @get:JsonProperty("out") val code: String? = null)
data class Swapped(@param:JsonProperty("to") val from: String, @param:JsonProperty("from") val to: String)
data class Aliased(@param:JsonAlias("old") @param:JsonProperty("code") val voucher: String? = null)
data class Created @JsonCreator constructor(@param:JsonProperty("coupon") val discountCode: String?, @param:JsonProperty("n") val n: Int)
data class Formatted(val order: String, @param:JsonFormat(pattern = "dd.MM.yyyy") val day: LocalDate)
data class Nested(val lines: List<ParamRenamed>, val last: ParamRenamed? = null)
data class Valued(val seat: Seat, val price: Cents, val ref: Ref?)
data class ValueList(val seats: List<Seat>, val prices: Set<Cents>, val refs: List<Ref?>)
data class ValueMap(val bySeat: Map<Seat, Int>)
data class MapOfValues(val seats: Map<String, Seat>)
data class NullableNumber(val price: Cents?)
data class Mixed(val seat: Seat, val others: List<Seat>, @param:JsonProperty("coupon") val discountCode: String? = null)
data class Coded(val codes: List<Code>)
data class Secrets(val secrets: List<Secret>)
@JvmInline value class ETag(val eTag: String)
@JvmInline value class Switch(val isOn: Boolean)
@JvmInline value class Word(val value: String)
@JvmInline value class Attributes(val all: Map<String, String>)
data class Amount(@param:JsonProperty("value") @get:JsonProperty("value") val cents: Int)
@JvmInline value class Sum(val value: Amount)
data class OddNames(val tags: List<ETag>, val switches: List<Switch>, val words: List<Word>)
data class Attributed(val attributes: List<Attributes>)
data class Summed(val sum: Sum)
data class SameNames(val coupon: String, val discountCode: String, val line: ParamRenamed)
data class RenamedDay(val order: String, @param:JsonProperty("on") @param:JsonFormat(pattern = "dd.MM.yyyy") val day: LocalDate? = null)
data class Price(@param:JsonProperty("amount") val cents: Long, val note: String?) { val amount get() = cents / 100 }
data class Timed(val wait: Duration)
data class MaybeTimed(val wait: Duration?)
data class TimedList(val waits: List<Duration>)
data class Unsigned(val count: UInt, val big: ULong)
data class UnsignedList(val counts: List<UInt>)
data class Paired(val pair: Pair<String, Int>, val triple: Triple<String, Int, Boolean>)
data class Ranged(val range: IntRange)
data class Hidden(val id: String, private val token: String? = null)
data class Internal(val id: String, internal val token: String? = null)
data class Fielded(@JvmField val id: String, @JvmField val isPaid: Boolean = false)
data class Ignored(val id: String, @get:JsonIgnore val cache: String? = null)
data class Computed(val net: Int) { val gross get() = net * 2 }
data class Mutable(var id: String = "", var isPaid: Boolean = false, @param:JsonProperty("coupon") var discountCode: String? = null)
data class Generic<T>(val value: T)
data class Boxed(val box: Generic<Seat>)
data object Nothing

@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes(JsonSubTypes.Type(Card::class, name = "card"), JsonSubTypes.Type(Cash::class, name = "cash"))
sealed interface Method
data class Card(@param:JsonProperty("last4") val digits: String? = null) : Method
data object Cash : Method
data class Paid(val methods: List<Method>)

fun seats() = listOf(Seat("1A"))

/** One event of each shape. No value is its property's default. */
fun shapes(): List<Any> {
    val id = UUID(1, 2)
    val day = LocalDate.of(2027, 3, 4)
    val seat = Seat("1A")
    return listOf(
        Plain(id, BigDecimal("1.50"), Instant.ofEpochSecond(5, 6), day, OffsetDateTime.parse("2027-01-01T08:00+09:00")),
        JavaDuration(java.time.Duration.ofMillis(1500)),
        Collected(setOf("a"), mapOf("b" to 1), listOf("c", null)),
        Capitals(true, "e", "u", 3), IsText("978", true, "c"),
        Enumerated(Cabin.FIRST, mapOf(Cabin.FIRST to 1)), NullForDefault(null), OneField("a"),
        ParamRenamed("A", "TEN"), RequiredRenamed("A", true), AllRenamed("1", "2"), GetterRenamed("A", "TEN"),
        FieldRenamed("A", "TEN"), TwiceRenamed("TEN"), Swapped("here", "there"), Aliased("TEN"), Created("TEN", 1),
        Formatted("A", day), Nested(listOf(ParamRenamed("A", "TEN")), ParamRenamed("B", "FIVE")),
        Valued(seat, Cents(5), Ref(id)), ValueList(listOf(seat), setOf(Cents(5)), listOf(Ref(id), null)),
        ValueMap(mapOf(seat to 1)), MapOfValues(mapOf("a" to seat)), NullableNumber(Cents(5)), Mixed(seat, listOf(seat), "TEN"),
        Coded(listOf(Code("c"))), Secrets(listOf(Secret("s"))),
        OddNames(listOf(ETag("e")), listOf(Switch(true)), listOf(Word("w"))),
        Attributed(listOf(Attributes(mapOf("k" to "v")))), Summed(Sum(Amount(5))),
        SameNames("a", "b", ParamRenamed("A", "TEN")),
        RenamedDay("A", day), Price(500, "n"),
        Timed(90.seconds + 7.nanoseconds), MaybeTimed(90.seconds), TimedList(listOf(90.seconds, Duration.INFINITE)),
        Unsigned(UInt.MAX_VALUE, ULong.MAX_VALUE), UnsignedList(listOf(UInt.MAX_VALUE)),
        Paired("a" to 1, Triple("b", 2, true)), Ranged(1..5),
        Hidden("a", "t"), Internal("a", "t"), Fielded("a", true), Ignored("a"), Computed(2), Mutable("a", true, "TEN"),
        Boxed(Generic(seat)), Nothing, Paid(listOf(Card("4242"), Cash)),
    )
}
