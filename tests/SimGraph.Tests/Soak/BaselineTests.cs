using System.Text;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Results;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class BaselineTests
{
    private static readonly Finding Overlap = new(new Violation(ViolationClass.Safety, "overlap POST /a", "lost"), FindingRank.Error)
    {
        Suite = "Shop",
        Rule = "lost-update",
        Signatures = ["Request overlap POST /a", "Request former #1"],
        Routes = ["POST /a"],
    };

    [Theory]
    [InlineData("route POST /a # why", true)]
    [InlineData("  route post  /a\t# why", true)]
    [InlineData("rule lost-update", true)]
    [InlineData("rule lost-update Post /a", true)]
    [InlineData("Shop\t-\terror\tRequest overlap POST /a\t# why", true)]
    [InlineData("Shop\t-\terror\tRequest former #1 # why", true)]
    [InlineData("route\tPOST\t/a", true)]
    [InlineData("Route\u00A0POST\u00A0/a", true)]
    [InlineData("Shop    -   error Request overlap POST /a  # why", true)]
    [InlineData("Shop\u00A0-\terror\u00A0 Request\u00A0former #1", true)]
    [InlineData("Shop - warning Request overlap POST /a", false)]
    [InlineData("Shop - error Request overlap POST /ab", false)]
    [InlineData("Shop\t-\terror\tRequest former #2", false)]
    [InlineData("Shop\t-\terror\tRequest overlap POST /a and POST /b", false)]
    [InlineData("route POST /ab", false)]
    [InlineData("rule partial-write POST /a", false)]
    [InlineData("rule lost-update POST /b", false)]
    public void A_line_either_accepts_the_finding_or_is_reported(string line, bool accepts)
    {
        Baseline baseline = Parse(line);

        Assert.Equal(accepts, baseline.Accepts(Overlap));
        Assert.Equal(
            accepts ? [] : [$"known.txt: this line matched nothing: {line}"], baseline.DescribeUnused(baseline.Unused([Overlap], [])));
        Assert.EndsWith($"\n{line.Trim()}\n", baseline.ToText(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_finding_of_two_routes_needs_both()
    {
        Finding shared = Overlap with { Routes = ["POST /a", "POST /b"] };
        Assert.False(Parse("route POST /a").Accepts(shared));
        Assert.True(Parse("route POST /a\nrule lost-update POST /b").Accepts(shared));
    }

    [Theory]
    [InlineData("route POST /a", true)]
    [InlineData("route POST /a?area=B", true)]
    [InlineData("route POST /a?area=C", false)]
    public void A_route_without_a_selector_stands_for_all_its_handlers(string line, bool accepts) =>
        Assert.Equal(accepts, Parse(line).Accepts(Overlap with { Routes = ["POST /a?area=B"] }));

    [Fact]
    public void A_line_with_the_long_address_of_an_index_page_accepts_its_route()
    {
        string line = BaselineLine.Of(Overlap with { Signatures = ["Request overlap POST /a/Index"] })!.Text;

        Assert.True(Parse(line).Accepts(Overlap with { Signatures = ["Request overlap POST /a"] }));
        Assert.True(Parse("route POST /a/Index").Accepts(Overlap));
    }

    [Fact]
    public void A_finding_of_two_rules_needs_both()
    {
        Finding shared = Overlap with { OtherRules = ["duplicate-row"] };
        Baseline both = Parse("rule lost-update\nrule duplicate-row POST /a");

        Assert.False(Parse("rule lost-update").Accepts(shared));
        Assert.True(both.Accepts(shared));
        Assert.Empty(both.Unused([shared], []));
    }

    [Theory]
    [InlineData("doubt toggle\ndoubt log-table", true)]
    [InlineData("Doubt toggle post /a # both want it on\ndoubt log-table", true)]
    [InlineData("doubt toggle", false)]
    [InlineData("doubt toggle POST /b\ndoubt log-table", false)]
    public void A_warning_needs_a_line_for_each_of_its_doubts(string lines, bool accepts)
    {
        Finding warning = Overlap with { Rank = FindingRank.Warning, Doubts = ["toggle", "log-table"] };
        Baseline baseline = Parse(lines);

        Assert.Equal(accepts, baseline.Accepts(warning));
        Assert.DoesNotContain(baseline.Unused([warning], []), static line => !line.Text.Contains("/b", StringComparison.Ordinal));
        Assert.False(baseline.Accepts(Overlap));
    }

    [Fact]
    public void An_unknown_doubt_is_refused_with_the_known_ones() => Assert.Contains(
        "there is no doubt 'togle'; there are: abrupt-end, ", Assert.Throws<UsageException>(() => Parse("doubt togle")).Message,
        StringComparison.Ordinal);

    [Fact]
    public void A_table_that_the_sweep_has_not_met_is_reported() =>
        Assert.Equal("lgos", Assert.Single(Parse("table logs # why\ntable lgos").Unused([], ["logs"])).Table);

    [Theory]
    [InlineData("\n# SimGraph baseline 1\nroute POST /a\n")]
    [InlineData("route POST /a")]
    [InlineData("# Ask Ann\r#SimGraph  Baseline 1 \rroute POST /a\r")]
    [InlineData("\uFEFF# SimGraph baseline 1\r\ntable logs\r\n\uFEFF# SimGraph baseline 1\r\nroute POST /a\r\n")]
    public void The_header_may_be_anywhere_or_missing(string text) => Assert.True(Baseline.Parse(text, "known.txt").Accepts(Overlap));

    [Fact]
    public void Spaces_inside_the_name_of_a_test_still_matter_after_tabs_are_expanded()
    {
        Baseline baseline = Parse("Shop  Cart.Add(\"a  b\") error  Request overlap POST /a");
        Assert.True(baseline.Accepts(Overlap with { Subject = "Cart.Add(\"a  b\")" }));
        Assert.False(baseline.Accepts(Overlap with { Subject = "Cart.Add(\"a b\")" }));
    }

    [Theory]
    [InlineData("utf-8", "\n")]
    [InlineData("utf-16", "\r\n")]
    [InlineData("utf-32BE", "\r")]
    public void An_update_keeps_the_bytes_of_comments(string name, string lineBreak)
    {
        Encoding encoding = Encoding.GetEncoding(name);
        byte[] Saved(string text) => [.. encoding.Preamble, .. encoding.GetBytes(text.Replace("\n", lineBreak, StringComparison.Ordinal))];
        const string Head = "# Für alle\n# SimGraph baseline 1\n";
        const string Old = "  # Geprüft von Jörg\u0085 \f\ntable logs \t# später \t behoben \n# Ende\n";
        using var folder = new TemporaryFolder();
        string path = Path.Join(folder.Path, "known.txt");
        File.WriteAllBytes(path, Saved(Head + Old));

        var baseline = Baseline.Read(path);
        baseline.Add([Overlap]);
        baseline.Write(path);
        Assert.Equal(Saved($"{Head}Shop\t-\terror\tRequest overlap POST /a\n{Old}"), File.ReadAllBytes(path));
    }

    [Fact]
    public void A_baseline_with_comments_in_a_legacy_encoding_opens_but_is_not_updated()
    {
        using var folder = new TemporaryFolder();
        string path = Path.Join(folder.Path, "known.txt");
        byte[] content = Encoding.Latin1.GetBytes("# SimGraph baseline 1\n# Für alle\nroute POST /a # später\n");
        File.WriteAllBytes(path, content);

        var baseline = Baseline.Read(path);
        Assert.True(baseline.Accepts(Overlap));
        Assert.Equal(
            $"{path}:2: this line is not text in UTF-8; save the file as UTF-8",
            Assert.Throws<UsageException>(() => baseline.Write(path)).Message);
        Assert.Equal(content, File.ReadAllBytes(path));
    }

    [Theory]
    [InlineData("iso-8859-1", "route POST /größe # why", "this line is not text in UTF-8; save the file as UTF-8")]
    [InlineData("utf-8", "\u200Broute POST /a", "the line has a zero-width space (U+200B)")]
    [InlineData("utf-8", "rule lost\u2013update", "the line has a typographic dash (U+2013)")]
    public void A_wrong_byte_or_character_is_named_with_its_line(string encoding, string line, string cause)
    {
        using var folder = new TemporaryFolder();
        string path = Path.Join(folder.Path, "known.txt");
        File.WriteAllText(path, $"# SimGraph baseline 1\n{line}\n", Encoding.GetEncoding(encoding));
        string message = Assert.Throws<UsageException>(() => Baseline.Read(path)).Message;
        Assert.StartsWith($"{path}:2: ", message, StringComparison.Ordinal);
        Assert.Contains(cause, message, StringComparison.Ordinal);
    }

    private static Baseline Parse(string lines) => Baseline.Parse($"# SimGraph baseline 1\n{lines}\n", "known.txt");
}
