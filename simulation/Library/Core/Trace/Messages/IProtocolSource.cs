using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Trace.Messages;

/// <summary>A scenario whose machines speak protocols of their own.</summary>
internal interface IProtocolSource
{
    /// <summary>The protocols that reports and pages try before the well-known ones.</summary>
    IReadOnlyList<IProtocol> Protocols { get; }

    /// <summary>Returns the protocols of any scenario; those of databases and brokers if it can use sockets.</summary>
    static IReadOnlyList<IProtocol> Of(object scenario) => (scenario as IProtocolSource)?.Protocols
        ?? (PatchedRuntime.IsLoaded ? (IProtocol[])PatchedRuntime.MethodOfPackage("Protocols").Invoke(null, null)! : []);
}
