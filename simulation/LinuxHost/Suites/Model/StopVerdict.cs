using SimGraph.Rules.Stops.Evidence;
using SimGraph.Simulation.Reports;

namespace SimGraph.Hosting.Suites.Model;

/// <summary>Work that has outlived the stop of its owner.</summary>
/// <param name="Title">Names the work and the stop.</param>
/// <param name="Method">The full name of the stop.</param>
/// <param name="IsError">False if a doubt applies.</param>
internal sealed record StopVerdict(string Title, string Method, bool IsError)
{
    /// <summary>The names of the classes that it is about: that of the owner, and usually that of the work.</summary>
    public IReadOnlyList<string> Classes { get; init; } = [];

    /// <summary>What it rests on, if it is an error.</summary>
    public ErrorBasis? Basis { get; init; }

    public IReadOnlyList<StopStep> Steps { get; init; } = [];

    /// <summary>The signature of the leak or the failure of the test, under which a baseline may list it.</summary>
    public IReadOnlyList<string> OtherSignatures { get; init; } = [];
}
