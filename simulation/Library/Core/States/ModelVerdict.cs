using System.Globalization;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.States;

/// <summary>What the search or the replay of a user's model has shown.</summary>
/// <param name="Class">Null for a pass, and <see cref="ViolationClass.Harness"/> if it is inconclusive.</param>
/// <param name="Summary">A sentence, and perhaps indented details.</param>
internal sealed record ModelVerdict(ViolationClass? Class, string Summary)
{
    /// <summary>The steps of an execution, and as comments the states that they lead to.</summary>
    public IReadOnlyList<string> Story { get; init; } = [];

    /// <inheritdoc cref="StateScript.MustContinue"/>
    public bool MustContinue { get; init; }

    /// <summary>Whether <see cref="Story"/> is a script that replays a violation.</summary>
    public bool HasScript => Class is ViolationClass.Safety or ViolationClass.Liveness or ViolationClass.Unhandled;

    public static string Count(int number, string one, string several) =>
        string.Create(CultureInfo.InvariantCulture, $"{number:N0} {(number == 1 ? one : several)}");

    // After a name such as PassToken and a colon, the filter for secrets would hide the "no" of "no violation".
    public string TextFor(string model) =>
        $"{model}{(Secrets.IsNameOfSecret(model) ? " -" : ":")} {Summary}" + string.Concat(Story.Select(static line => $"\n    {line}"));
}
