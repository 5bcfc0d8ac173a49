using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;
using SimGraph.Tests.Rules.Judging;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Effects;

public sealed class ComparedKeysTests
{
    private const string One = "stock#1:count=50>49", Two = "stock#1:count=50>48";

    [Theory]
    [InlineData("cart:7:items", "cart:*:items", "7")]
    [InlineData("product_17", "product_*", "17")]
    [InlineData("Shopabcdefab-0000-0000-0000-000000000001", "Shop*", "abcdefab-0000-0000-0000-000000000001")]
    [InlineData("user:ada@example.org", "user:*", "ada@example.org")]
    [InlineData("token:abcdef", "token:*", "abcdef")]
    [InlineData("apikeys:abcdef:uses", "apikeys:*:uses", "abcdef")]
    [InlineData("queue:mail", "queue:mail", "")]
    public void The_identifiers_in_a_key_name_its_row(string key, string pattern, string row) =>
        Assert.Equal((pattern, row), KeyPattern.Split(key));

    [Theory]
    [InlineData("Replace", "+k!Permanent:v=a", "+k!Permanent:v=a")]
    [InlineData("Read SQL Replace", "+k!Days:v=a", "+k!Days:v=aa")]
    [InlineData("Read Replace SQL", $"{One} k!Permanent:v=9>8", $"{Two} k!Permanent:v=9>7")]
    [InlineData("Increment SQL", $"{One} k!Permanent:v=9>8", $"{Two} k!Permanent:v=9>7")]
    [InlineData("SQL Append", $"{One} +k!Permanent:v=a", $"{Two} +k!Permanent:v=a +k!Permanent:v=a")]
    public void Keys_that_hold_data_belong_to_the_effect(string calls, string once, string twice) =>
        Assert.Contains("k", Request(calls, once, twice).Judge.Expected.Once.Tables);

    [Theory]
    [InlineData("a fill", "Read SQL Replace", "+k!Permanent:v=a", "+k!Permanent:v=a")]
    [InlineData("an invalidation", "SQL Other", $"{One} -k!Permanent", $"{Two} -k!Permanent")]
    [InlineData("a copy", "Read SQL Replace", $"{One} k!Permanent:v=50>49.0", $"{Two} k!Permanent:v=50>48.0")]
    [InlineData("a version", "SQL Increment", $"{One} k!Permanent:v=5>6", $"{Two} k!Permanent:v=5>7")]
    [InlineData("a trimmed list", "SQL Append Other", $"{One} +k!Permanent:v=a", $"{Two} +k!Permanent:v=a +k!Permanent:v=a")]
    [InlineData("a session", "Read SQL Replace", $"{One} k!Days:v=a>b", $"{Two} k!Days:v=a>c")]
    [InlineData("a quota", "Read Increment", "k!Days:v=1>2", "k!Days:v=1>3")]
    [InlineData("a rate limit", "Read Replace", "k!Brief:v=1>2", "k!Brief:v=1>3")]
    public void Keys_that_only_assist_do_not(string design, string calls, string once, string twice) =>
        Assert.False(Request(calls, once, twice).Judge.Expected.Once.Tables.Contains("k"), design);

    [Theory]
    [InlineData("Read Replace SQL", $"{One} k!Days:v=90>60", $"{Two} k!Days:v=90>30")]
    [InlineData("Increment SQL", "+k!Permanent:v=1 +votes:poll=1", "+k!Permanent:v=1 +votes:poll=1")]
    public void A_key_that_may_be_data_is_not_left_out_silently(string calls, string once, string twice)
    {
        Expectation expected = Request(calls, once, twice).Judge.Expected;

        Assert.Equal(["k"], expected.Reader.ComparedKeys.UncertainIn(expected.Alone));
    }

    [Fact]
    public void The_next_request_may_trim_a_list()
    {
        const string Push = "+k!Permanent:v=d", Once = $"{Push} -k!Permanent:v=a>", Twice = $"{Once} {Push} -k!Permanent:v=b>";

        Assert.Equal("partial-write? later-cleanup", Request("Append Other", Once, Twice).VerdictOf(Trial($"500 {Push}", $"200 {Twice}")));
    }

    [Fact]
    public void A_query_does_not_read_a_key_with_the_name_of_its_table() =>
        Assert.Equal([true, false],
            Trial("200 +items +items!Hours").First.Rows.Select(static row => row.IsReadBy(Call("SELECT FROM items"))));

    [Fact]
    public void A_lock_that_remains_is_no_partial_write()
    {
        JudgedRequest request = Request("Replace", "+k!Permanent:v=a", "+k!Permanent:v=a");

        Assert.Equal("sound", request.VerdictOf(Trial("500 +lock!Permanent:v=1 +k!Brief:v=1")));
    }

    [Fact]
    public void A_counter_that_numbers_rows_may_skip_a_number()
    {
        JudgedRequest request = Request("Increment SQL", "k!Days:v=6>7 +orders:n=A-07", "k!Days:v=6>8 +orders:n=A-07 +orders:n=A-08");

        Assert.Equal("sound", request.VerdictOf(Trial("200 k!Days:v=6>8 +orders:n=A-08")));
    }

    [Fact]
    public void A_random_name_without_digits_keeps_its_pattern()
    {
        var request = new JudgedRequest("200 +link_*!Permanent:key=a1,v=x") { Again = "200 +link_*!Permanent:key=b2,v=x" };

        Assert.Equal("sound", request.VerdictOf(Trial("200 +link_cc!Permanent:v=x")));
    }

    [Fact]
    public void Only_the_keys_of_queries_are_removed_from_an_outcome()
    {
        RequestOutcome outcome = Request("Replace", $"{One} +k!Hours:v=a", One).Judge.Expected.Alone;

        Assert.Equal("stock", Assert.Single(CacheFills.Remove(outcome, static _ => true).Rows).Table);
        Assert.Equal(2, CacheFills.Remove(outcome, static owner => owner == CallOwners.Other).Rows.Count);
    }

    /// <summary>Each of the calls is <c>SQL</c>, or a kind of access to the key <c>k</c>.</summary>
    internal static JudgedRequest Request(string calls, string once, string twice) => new($"200 {once}")
    {
        Twice = $"200 {twice}",
        Calls = Array.ConvertAll(calls.Split(' '), static name =>
            Enum.TryParse(name, out DataAccessKind kind) ? Call(name, ServerRole.Cache) with { Accesses = [new("k", kind)] } : Call(name)),
    };
}
