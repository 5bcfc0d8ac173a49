using SimGraph.Hosting.Model.Calls;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>An entry of a <see cref="CallWatch"/>, which receives its answer later.</summary>
internal sealed class LoggedCall(ObservedCall call, ArmedFault? fault)
{
    public ObservedCall Call { get; set; } = call;

    public ArmedFault? Fault => fault;
}
