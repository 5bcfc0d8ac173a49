using System.CommandLine;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Campaigns.Series;

namespace SimGraph.Soak.Commands.Arguments;

/// <summary>The option <c>--fail-on</c> of <c>simgraph test</c>.</summary>
internal sealed class FailOnArgument
{
    private const string Kinds = "margin, margin=20ms (up to that margin), race, leak, warning, always-fails or incomplete";

    private static readonly TimeSpan MarginMax = TimeSpan.FromSeconds(10);

    public Option<string[]> Option { get; } = new("--fail-on")
    {
        Description = $"Fail for these findings too, as for errors: {Kinds}. Separate several with commas. "
            + "With witnessed, errors that rest on an assumption do not fail.",
        HelpName = "KIND",
    };

    /// <exception cref="UsageException">A value is unknown.</exception>
    public static FailPolicy Parse(params string[] values) =>
        values.SelectMany(static value => value.Split(',', StringSplitOptions.TrimEntries)).Aggregate(new FailPolicy(), With);

    /// <exception cref="UsageException">A value is unknown.</exception>
    public FailPolicy PolicyOf(ParseResult parsed) => Parse(parsed.GetValue(Option) ?? []);

    private static FailPolicy With(FailPolicy policy, string kind) => kind.Split('=') switch
    {
        ["error"] => policy with { AllErrors = true },
        ["witnessed"] => policy with { OnlyWitnessed = true },
        ["warning"] => policy with { Warnings = true },
        ["race"] => policy with { Races = true },
        ["leak"] => policy with { Leaks = true },
        ["always-fails"] => policy with { AlwaysFailing = true },
        ["incomplete"] => policy with { Incomplete = true },
        ["margin"] => policy with { Margin = MarginSeries.StallMax },
        ["margin", [.., 's'] text] when DurationText.TryParse(text) is { } margin && margin <= MarginMax =>
            policy with { Margin = margin },
        ["margin", var text] => throw new UsageException($"--fail-on: '{text}' is not a margin; write 20ms or 1s (at most 10s)"),
        _ => throw new UsageException($"--fail-on: there is no '{kind}'; write witnessed, {Kinds}"),
    };
}
