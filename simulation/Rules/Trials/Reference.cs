using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Trials;

/// <summary>An execution without a fault, with which trials are compared. Screening executes these before any trial.</summary>
internal sealed class Reference : TrialKind
{
    private Reference(string name) => Name = name;

    /// <summary>The request alone.</summary>
    public static Reference Once { get; } = new(nameof(Once));

    /// <summary>The request, and then a second copy or its partner.</summary>
    public static Reference Sequence { get; } = new(nameof(Sequence));

    /// <summary>The partner, and then the request.</summary>
    public static Reference PartnerFirst { get; } = new(nameof(PartnerFirst));

    public override string Name { get; }

    public override MachineFaultKind? Fault => null;

    public override IEnumerable<RequestTrial> Select(TrialSelection selection) => [];

    public override string Condition(ObservedCall? call, string? partner) => "no call fails";
}
