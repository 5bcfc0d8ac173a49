using System.Text;
using System.Text.Json;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Storage.Graph;

public sealed class GraphJsonTests
{
    [Theory]
    [InlineData("1815", """{"int64":1815}""")]
    [InlineData("1.0", """{"float64":1}""")]
    [InlineData("1e3", """{"float64":1000}""")]
    [InlineData("""{"int64":"9007199254740993"}""", """{"int64":9007199254740993}""")]
    [InlineData("""{"int64s":["-9223372036854775808",1]}""", """{"int64s":[-9223372036854775808,1]}""")]
    [InlineData("""{"float64":"1.5e3"}""", """{"float64":1500}""")]
    [InlineData("""{"float64":"NaN"}""", """{"float64":"0x7ff8000000000000"}""")]
    [InlineData(
        """{"float64s":["-Infinity","Infinity","0xfff8000000000001"]}""",
        """{"float64s":["0xfff0000000000000","0x7ff0000000000000","0xfff8000000000001"]}""")]
    [InlineData("""{"vector":[0.5,"0x7fc00000"]}""", """{"vector":[0.5,"0x7fc00000"]}""")]
    [InlineData("""{"timestamp":"2026-12-18T17:24:09.123Z"}""", """{"timestamp":"2026-12-18T17:24:09.1230000Z"}""")]
    [InlineData("""{"timestamp":"2026-12-18T17:24Z"}""", """{"timestamp":"2026-12-18T17:24:00.0000000Z"}""")]
    [InlineData("""{"timestamp":"2026-12-18 17:24:09.123456+01:00"}""", """{"timestamp":"2026-12-18T16:24:09.1234560Z"}""")]
    [InlineData("""{"timestamp":"2026-12-18t17:24:09-0530"}""", """{"timestamp":"2026-12-18T22:54:09.0000000Z"}""")]
    [InlineData("""{"timestamp":"2026-12-18T17:24:09.123456789z"}""", """{"timestamp":"2026-12-18T17:24:09.1234567Z"}""")]
    [InlineData("""{"bytes":"+/8="}""", """{"bytes":"+/8="}""")]
    [InlineData("""{"bytes":"-_8"}""", """{"bytes":"+/8="}""")]
    [InlineData("{\"bytes\":\"AAEC\\nAwQF\\n\"}", """{"bytes":"AAECAwQF"}""")]
    public void Common_spellings_of_a_value_are_accepted(string given, string returned) =>
        Assert.Equal(returned, Write(GraphJson.ReadValue(Parse(given))));

    [Theory]
    [InlineData("1e400", "1e400 is not a number that fits")]
    [InlineData("-1e400", "-1e400 is not a number that fits")]
    [InlineData("""{"float64":1e400}""", "1e400 is not a number that fits")]
    [InlineData("""{"vector":[1e39]}""", "1e39 is not a number that fits")]
    [InlineData("""{"int64":1.5}""", "1.5 is not a 64-bit integer")]
    [InlineData("""{"int64":"9223372036854775808"}""", "is not a 64-bit integer")]
    [InlineData("""{"int64":true}""", "true is not a 64-bit integer")]
    [InlineData("""{"float64":"ten"}""", "\"ten\" is not a number")]
    [InlineData("""{"timestamp":"2026-12-18T17:24:09"}""", "end it with Z")]
    [InlineData("""{"timestamp":"2026-13-18T17:24:09Z"}""", "is not a valid time")]
    [InlineData("""{"timestamp":"18/12/2026"}""", "is not a time such as")]
    [InlineData("""{"timestamp":1766077449}""", "is not a text")]
    [InlineData("""{"bytes":"a"}""", "is not Base64")]
    [InlineData("""{"integer":1}""", "there is no kind 'integer'")]
    [InlineData("""{"text":"a","text":"b"}""", "two kinds")]
    [InlineData("""{"texts":"a"}""", "is an array")]
    public void An_invalid_value_is_refused_with_a_reason(string given, string reason) =>
        Assert.Contains(reason, Assert.Throws<FormatException>(() => GraphJson.ReadValue(Parse(given))).Message, StringComparison.Ordinal);

    [Fact]
    public void A_refused_property_is_named() => Assert.StartsWith(
        "property 'a': 1e400 ", Assert.Throws<FormatException>(() => GraphJson.ReadProperties(Parse("""{"b":1,"a":1e400}"""))).Message,
        StringComparison.Ordinal);

    private static JsonElement Parse(string json) => JsonElement.Parse(json);

    private static string Write(PropertyValue value)
    {
        using var text = new MemoryStream();
        using (var writer = new Utf8JsonWriter(
            text, new JsonWriterOptions { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping }))
        {
            GraphJson.WriteValue(writer, value);
        }

        return Encoding.UTF8.GetString(text.ToArray());
    }
}
