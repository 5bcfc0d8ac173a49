using SimGraph.Hosting.Model.Judging.Rules;
using Xunit;

namespace SimGraph.Tests.Documentation;

public sealed class RuleTableTests
{
    [Fact]
    public void The_guide_has_each_rule_with_its_claim()
    {
        string guide = File.ReadAllText(RepositoryFiles.Find("docs", "guide", "integration-tests.md"));

        Assert.All(RequestRules.All, rule => Assert.Contains($"| `{rule.Name}` | {rule.Claim} |", guide, StringComparison.Ordinal));
    }
}
