using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Consensus;

/// <summary>A cluster of cores violated a guarantee of the protocol.</summary>
internal sealed class ProtocolViolationException(
    ViolationClass violationClass, string what, string details, string? rule = null, IEnumerable<string>? state = null,
    string? kind = null) : Exception
{
    public Violation Violation { get; } = new Violation(violationClass, CheckOf(what), $"{what}: {details}") { Detail = kind }
        .WithRule(rule).With(SectionKind.State, state ?? []);

    public override string Message => Violation.Message;

    private static string CheckOf(string what) =>
        $"consensus.{string.Join('-', what.Split([' ', ',', '\''], StringSplitOptions.RemoveEmptyEntries))}";
}
