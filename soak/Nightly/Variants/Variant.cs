using System.Globalization;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Guidance;

namespace SimGraph.Soak.Nightly.Variants;

/// <summary>
/// Defines how the seeds of a turn become runs. A run depends only on its seed and its variant, so it can be repeated in other commits.
/// </summary>
/// <param name="Method">One of <see cref="Methods"/>.</param>
/// <param name="Corpus">For <see cref="Guide"/>: the seeds whose runs reached new coverage.</param>
internal sealed record Variant(string Method, IReadOnlyList<ulong> Corpus)
{
    public const string Run = "run";
    public const string Explore = "explore";
    public const string Guide = "guide";
    public const int CorpusMax = 200;

    public static IReadOnlyList<string> Methods { get; } = [Run, Explore, Guide];

    public static Variant Plain { get; } = new(Run, []);

    /// <summary>Reads the text of <see cref="ToString"/>.</summary>
    /// <exception cref="UsageException">The text is not a variant.</exception>
    public static Variant Parse(string text)
    {
        string[] words = text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return words is [var method, .. var seeds] && Methods.Contains(method) && seeds.All(static seed => ulong.TryParse(seed, out _))
            ? new Variant(method, [.. seeds.Select(static seed => ulong.Parse(seed, CultureInfo.InvariantCulture))])
            : throw new UsageException($"'{text}' is not a variant of a scenario");
    }

    /// <param name="scenario">The scenario to vary.</param>
    /// <param name="found">Collects the guided runs that reach new coverage.</param>
    public IScenario Apply(IScenario scenario, GuidedCorpus? found = null) => Method switch
    {
        Explore => new StrategyRuns(scenario),
        Guide when scenario is IPlannedScenario planned => new GuidedRuns(planned, Corpus, found),
        _ => scenario,
    };

    public override string ToString() => string.Join(' ', [Method, .. Corpus.Select(static seed => $"{seed}")]);
}
