using System.CommandLine;
using SimGraph.Rules.Requests;
using SimGraph.Rules.Stops.Rules;
using Xunit;

namespace SimGraph.Tests.Documentation;

/// <summary>Generates parts of the reference from the code. See <see cref="GeneratedRegion"/>.</summary>
public sealed class GeneratedPagesTests
{
    private const string ExampleStart = "For example, ";

    private static readonly string[] HeadOfDoubts = ["| doubt | why the design may be correct |", "|---|---|"];

    [Fact]
    public void The_table_of_commands_matches_their_help()
    {
        IEnumerable<string> rows = DocumentationTests.CreateApp().Build().Subcommands.Where(static command => !command.Hidden)
            .Select(static command => $"| `{command.Name}` | {PurposeOf(command)} |");

        GeneratedRegion.Check("reference/command-line.md", "commands", ["| command | what it does |", "|---|---|", .. rows]);
    }

    [Fact]
    public void The_table_of_faults_matches_their_kinds() =>
        GeneratedRegion.Check("reference/fault-model.md", "kinds of faults", FaultTable.Lines());

    [Fact]
    public void The_keys_of_Compose_files_match_their_schema()
    {
        GeneratedRegion.Check("reference/compose-reference.md", "keys of a system", ComposeKeyTables.OfSystem());
        GeneratedRegion.Check("reference/compose-reference.md", "keys of a service", ComposeKeyTables.OfService());
        GeneratedRegion.Check("reference/compose-reference.md", "keys of a step", ComposeKeyTables.OfStep());
    }

    [Fact]
    public void Each_rule_for_requests_has_its_claim_an_example_and_a_repair() => GeneratedRegion.Check(
        "reference/rules.md",
        "request rules",
        RequestRules.All.OrderBy(static rule => rule.Name, StringComparer.Ordinal).SelectMany(SectionOf));

    [Fact]
    public void Each_doubt_about_requests_has_its_summary()
    {
        IEnumerable<string> rows = RequestRules.Doubts.Select(static doubt => $"| `{doubt.Name}` | {SourceSummary.Of(doubt, "Doubts")} |");

        GeneratedRegion.Check("reference/rules.md", "request doubts", [.. HeadOfDoubts, .. rows]);
    }

    [Fact]
    public void Each_rule_for_stops_has_its_claim_and_its_summary()
    {
        IEnumerable<string> rows = StopRules.All.Select(static rule =>
            $"| `{rule.Name}` | {rule.Claim} | {SourceSummary.Of(rule, "Stops/Rules")} | {rule.Assumption ?? "none"} |");
        string[] head = ["| rule | what must hold | how it is broken | assumption, unless witnessed |", "|---|---|---|---|"];

        GeneratedRegion.Check("reference/rules.md", "stop rules", [.. head, .. rows]);
    }

    [Fact]
    public void Each_doubt_about_stops_has_its_summary()
    {
        IEnumerable<string> rows = StopRules.All.SelectMany(static rule => rule.Doubts)
            .DistinctBy(static doubt => doubt.Name)
            .OrderBy(static doubt => doubt.Name, StringComparer.Ordinal)
            .Select(static doubt => $"| `{doubt.Name}` | {SourceSummary.Of(doubt, "Stops/Doubts")} |");

        GeneratedRegion.Check("reference/rules.md", "stop doubts", [.. HeadOfDoubts, .. rows]);
    }

    /// <summary>Returns the first sentence of the help, in which the path of a page becomes a link.</summary>
    private static string PurposeOf(Command command)
    {
        string sentence = $"{command.Description}".ReplaceLineEndings(" ").Split(". ")[0].TrimEnd('.');
        return $"{GeneratedRegion.WithLinks(sentence)}.";
    }

    /// <summary>The heading is the anchor to which SARIF files link. The class's summary is published from its example on.</summary>
    private static IEnumerable<string> SectionOf(RequestRule rule)
    {
        string[] parts = SourceSummary.Of(rule, "Requests").Split(ExampleStart, 2);
        Assert.True(parts.Length == 2, $"The summary of {rule.GetType().Name} needs a sentence that begins with '{ExampleStart}'.");

        return
        [
            $"### {rule.Name}",
            string.Empty,
            rule.Claim,
            string.Empty,
            .. GeneratedRegion.ListItem($"**Example:** {char.ToUpperInvariant(parts[1][0])}{parts[1][1..]}"),
            .. rule.Assumption is null ? [] : GeneratedRegion.ListItem($"**Assumption, unless witnessed:** {rule.Assumption}"),
            .. GeneratedRegion.ListItem($"**Repair:** {rule.Repair}"),
            string.Empty,
        ];
    }
}
