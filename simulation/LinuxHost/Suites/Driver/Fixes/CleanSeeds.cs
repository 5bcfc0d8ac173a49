namespace SimGraph.Hosting.Suites.Driver.Fixes;

/// <summary>How many seeds must pass before a failure that depends on chance counts as fixed.</summary>
/// <param name="failures">How often it has occurred.</param>
/// <param name="runs">In how many runs.</param>
/// <param name="seedsMax">The most seeds that a check may take.</param>
internal sealed class CleanSeeds(double failures, double runs, int seedsMax)
{
    private const int SeedsMin = 100;
    private const double MissChance = 0.05;

    /// <summary>If no affordable number of seeds proves a repair, a few can still show the failure.</summary>
    public int Count => Suffice ? (int)Math.Max(SeedsMin, Needed) : SeedsMin;

    private bool Suffice => Needed <= seedsMax;

    // At an unchanged rate, all failures fall into the earlier runs with the probability (runs / (runs + seeds)) ^ failures.
    private double Needed => Math.Ceiling(runs * (Math.Pow(MissChance, -1 / failures) - 1));

    /// <summary>The answer after all seeds have passed.</summary>
    public FixAnswer AnswerAfter(string evidence) => Suffice ? FixAnswer.Fixed($"{evidence}.")
        : FixAnswer.CannotTell($"{evidence}, but the failure may be rarer than that. Repeat the search that has found it.") with
        {
            NeedsMoreRuns = true,
        };
}
