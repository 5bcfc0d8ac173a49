using SimGraph.Hosting.Guest.Processes;
using SimGraph.Hosting.Model.Judging;
using SimGraph.Hosting.Model.Rows;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Rows;

/// <summary>A server whose rows a thread of the test process reads.</summary>
internal sealed class LoopbackServer(HostedProcess process, Machine machine, int port, IReadOnlyDictionary<string, string> variables)
    : IDatabaseServer
{
    public string Name => machine.Name;

    public IReadOnlyDictionary<string, string> Variables => variables;

    public bool IsAccepted(string table) =>
        Compute(() => process.Tests!.Run.Requests!.AcceptedTables.Any(accepted => TableNames.Matches(accepted, table)));

    public IServerLink Connect() => new LoopbackLink(process, machine, port);

    public T Compute<T>(Func<T> work) => Caller.Unsimulated(work);
}
