using System.Text.RegularExpressions;
using SimGraph.Hosting.Requests.Rules;
using Xunit;

namespace SimGraph.Tests.Requests.Rules;

/// <summary>Keeps docs/reference/rules.md complete.</summary>
public sealed class RuleTableTests
{
    private static string Page => File.ReadAllText(RepositoryFiles.Find("docs", "reference", "rules.md"));

    [Fact]
    public void The_reference_has_each_rule_with_its_claim_an_example_and_a_repair()
    {
        Dictionary<string, string> sections =
            Page.ReplaceLineEndings(" ").Split(" ### ").Skip(1).ToDictionary(static section => section.Split(' ')[0]);

        Assert.Equal(
            RequestRules.All.Select(static rule => rule.Name).Order(StringComparer.Ordinal),
            sections.Keys.Order(StringComparer.Ordinal));
        Assert.All(RequestRules.All, rule =>
        {
            Assert.Contains(rule.Claim, sections[rule.Name], StringComparison.Ordinal);
            Assert.Contains("**Example:**", sections[rule.Name], StringComparison.Ordinal);
            Assert.Contains("**Repair:**", sections[rule.Name], StringComparison.Ordinal);
        });
    }

    [Fact]
    public void The_reference_has_a_row_for_each_doubt()
    {
        string[] rows = [.. Regex.Matches(Page, @"^\| `([a-z-]+)` \|", RegexOptions.Multiline).Select(static row => row.Groups[1].Value)];
        string[] doubts = [.. RequestRules.Doubts.Select(static doubt => doubt.Name)];

        Assert.All(doubts, doubt => Assert.True(rows.Contains(doubt), $"Add a row for the doubt {doubt} to docs/reference/rules.md."));
        Assert.Empty(rows.Except(doubts));
    }
}
