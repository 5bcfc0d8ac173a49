using SimGraph.Simulation.Kernel;

namespace SimGraph.Tests.Packages;

/// <summary>A violation that a test expects.</summary>
/// <param name="Code">Its name, such as <c>liveness.deadlock</c>.</param>
/// <param name="Texts">Its message must contain one of these.</param>
internal sealed record ExpectedFailure(string Code, params string[] Texts)
{
    public bool Matches(Violation violation) =>
        violation.Name == Code && Texts.Any(text => violation.Message.Contains(text, StringComparison.Ordinal));

    public override string ToString() => $"{Code} with \"{string.Join("\" or \"", Texts)}\"";
}
