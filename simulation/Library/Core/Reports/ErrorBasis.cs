namespace SimGraph.Simulation.Reports;

// SimGraph has no specification of an application. Some errors need none, because the application contradicts itself: it commits what no
// sequence of the same requests commits, fails its own test, hangs or ends. All others rest on an assumption about what its authors want,
// which only they can check. Unlike a doubt, an assumption does not lower the rank.
/// <summary>What an error of tests or requests rests on.</summary>
/// <param name="IsWitnessed">False if it rests on an assumption.</param>
/// <param name="Sentence">What was observed, or what is assumed.</param>
internal sealed record ErrorBasis(bool IsWitnessed, string Sentence)
{
    public static ErrorBasis Witnessed(string observation) => new(IsWitnessed: true, observation);

    public static ErrorBasis Assumed(string assumption) => new(IsWitnessed: false, assumption);

    /// <summary>Its line in a report.</summary>
    public override string ToString() => $"{(IsWitnessed ? "Witnessed" : "Assumption")}: {Sentence}";
}
