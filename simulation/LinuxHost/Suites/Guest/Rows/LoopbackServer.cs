using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Suites.Guest.Session;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Rows;

/// <summary>A server whose rows a thread of the test process reads.</summary>
internal sealed class LoopbackServer(HostedProcess process, Machine machine, int port, IReadOnlyDictionary<string, string> variables)
    : IDatabaseServer
{
    public string Name => machine.Name;

    public IReadOnlyDictionary<string, string> Variables => variables;

    public bool IsAccepted(string table) =>
        Compute(() => TestSession.Of(process).Run.AcceptedTables.Any(accepted => TableNames.Matches(accepted, table)));

    public IServerLink Connect() => new LoopbackLink(process, machine, port);

    public T Compute<T>(Func<T> work) => Caller.Unsimulated(work);
}
