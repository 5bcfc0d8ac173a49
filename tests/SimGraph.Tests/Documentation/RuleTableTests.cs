using SimGraph.Hosting.Requests.Rules;
using Xunit;

namespace SimGraph.Tests.Documentation;

public sealed class RuleTableTests
{
    [Fact]
    public void The_reference_has_each_rule_with_its_claim_an_example_and_a_repair()
    {
        string page = File.ReadAllText(RepositoryFiles.Find("docs", "reference", "rules.md")).ReplaceLineEndings(" ");
        Dictionary<string, string> sections = page.Split(" ### ").Skip(1).ToDictionary(static section => section.Split(' ')[0]);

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
}
